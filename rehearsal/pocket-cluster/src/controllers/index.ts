import { accountTokenController } from "./account-tokens.ts";
import type { IssueSecretToken } from "./account-tokens.ts";
import { apiServiceController } from "./api-service.ts";
import type { ApiEndpoint } from "./api-service.ts";
import { autoscaler } from "./autoscaling/autoscaler.ts";
import type { ContainerFigures } from "./autoscaling/autoscaler.ts";
import { controllerContext } from "./controller.ts";
import type { Controller, Timers } from "./controller.ts";
import { cronJobController } from "./cron-job.ts";
import { daemonSetController } from "./daemon-set.ts";
import { deploymentController } from "./deployment/deployment-controller.ts";
import { disruptionBudgetController } from "./disruption-budget.ts";
import { endpointSliceController } from "./endpoint-slices.ts";
import { eventExpiry } from "./event-expiry.ts";
import { exposureStatusController } from "./exposure-status.ts";
import { garbageCollector } from "./garbage-collector.ts";
import { jobController } from "./job.ts";
import { namespaceController } from "./namespaces.ts";
import { persistentVolumeController } from "./persistent-volumes.ts";
import { replicaSetController } from "./replica-set.ts";
import { scheduler } from "./scheduler.ts";
import { statefulSetController } from "./stateful-set.ts";
import type { ObjectStore } from "../store/contract.ts";

export type { ContainerFigures } from "./autoscaling/autoscaler.ts";
export type { Controller, Timers } from "./controller.ts";

export interface ControllersOptions {
  readonly store: ObjectStore;
  readonly timers: Timers;
  /** CA certificate of the API server, in PEM. */
  readonly rootCertificate: string;
  readonly issueSecretToken: IssueSecretToken;
  /** Cluster IP and endpoint of the `kubernetes` Service. */
  readonly apiService: { readonly clusterIP: string; readonly endpoint: ApiEndpoint };
  /** Where Services of type LoadBalancer and Ingresses are published. */
  readonly externalAddress: string;
  /** Returns current container usage, for autoscaling. */
  readonly usage: () => readonly ContainerFigures[];
  /** Reports a failure, which is then retried. */
  readonly report: (controller: string, key: string, error: unknown) => void;
}

/** Starts all controllers and the scheduler. They do no I/O, so the simulator runs the same code. */
export function startControllers(options: ControllersOptions): Controller {
  const context = controllerContext(options.store, options.timers, options.report);
  const controllers = [
    namespaceController(context, options.rootCertificate),
    accountTokenController(context, options.rootCertificate, options.issueSecretToken),
    apiServiceController(context, options.apiService.clusterIP, options.apiService.endpoint),
    garbageCollector(context),
    persistentVolumeController(context),
    scheduler(context),
    replicaSetController(context),
    deploymentController(context),
    statefulSetController(context),
    daemonSetController(context),
    jobController(context),
    cronJobController(context),
    autoscaler(context, options.usage),
    disruptionBudgetController(context),
    endpointSliceController(context),
    exposureStatusController(context, options.externalAddress),
    eventExpiry(context),
  ];
  return {
    stop: () => {
      for (const each of controllers) each.stop();
    },
  };
}
