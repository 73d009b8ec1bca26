import type { Manifest } from "@holdfast/fleet/cluster-objects";

/** Objects of a cluster that the checks read. A kind is undefined if the caller may not list it, and empty if the server doesn't have it. */
export interface ObservedObjects {
  readonly nodes?: readonly Node[];
  readonly pods?: readonly Pod[];
  readonly services?: readonly Service[];
  readonly daemonSets?: readonly Manifest[];
  readonly storageClasses?: readonly StorageClass[];
  readonly persistentVolumes?: readonly PersistentVolume[];
  readonly ingressClasses?: readonly IngressClass[];
  readonly definitions?: readonly CustomResourceDefinition[];
  readonly clusterIssuers?: readonly ClusterIssuer[];
  /** Address pools of MetalLB. */
  readonly addressPools?: readonly AddressPool[];
  /** Address pools of Cilium. */
  readonly ciliumPools?: readonly CiliumPool[];
  readonly secrets?: readonly Pick<Manifest, "metadata">[];
  /** Databases at this site whose certificate is due for renewal, as reported by the controller. */
  readonly certificates?: readonly { readonly store: string; readonly daysLeft: number }[];
}

export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly message?: string;
}

export interface Node extends Manifest {
  readonly spec: {
    readonly providerID?: string;
    readonly unschedulable?: boolean;
    readonly taints?: readonly { readonly key: string; readonly effect: string }[];
  };
  /** Empty until the kubelet reports. */
  readonly status?: {
    readonly allocatable?: Readonly<Record<string, string>>;
    readonly conditions?: readonly Condition[];
  };
}

export interface PodSpec {
  readonly nodeName?: string;
  readonly containers: readonly {
    readonly resources?: { readonly requests?: Readonly<Record<string, string>> };
  }[];
}

export interface Pod extends Manifest {
  readonly spec: PodSpec;
  readonly status?: { readonly phase?: string };
}

export interface Service extends Manifest {
  readonly spec: { readonly type?: string; readonly loadBalancerIP?: string };
  readonly status?: {
    readonly loadBalancer?: { readonly ingress?: readonly { readonly ip?: string; readonly hostname?: string }[] };
  };
}

export interface StorageClass extends Manifest {
  readonly provisioner: string;
  readonly reclaimPolicy?: string;
  readonly volumeBindingMode?: string;
  readonly allowVolumeExpansion?: boolean;
}

export interface PersistentVolume extends Manifest {
  readonly spec: {
    readonly storageClassName?: string;
    readonly capacity?: Readonly<Record<string, string>>;
    readonly accessModes?: readonly string[];
    /** The claim that the volume is bound to or reserved for. */
    readonly claimRef?: { readonly namespace?: string; readonly name?: string };
  };
  readonly status?: { readonly phase?: string };
}

export interface IngressClass extends Manifest {
  readonly spec: { readonly controller: string };
}

export interface CustomResourceDefinition extends Manifest {
  readonly spec: { readonly group: string; readonly names: { readonly kind: string } };
}

export interface ClusterIssuer extends Manifest {
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export interface AddressPool extends Manifest {
  /** Ranges `10.0.0.0/24` or `10.0.0.10-10.0.0.20`. */
  readonly spec: { readonly addresses: readonly string[] };
}

export interface CiliumPool extends Manifest {
  readonly spec: {
    readonly blocks?: readonly { readonly cidr?: string; readonly start?: string; readonly stop?: string }[];
  };
}
