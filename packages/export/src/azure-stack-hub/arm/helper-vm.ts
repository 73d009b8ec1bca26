import type { HubPlace } from "./hub-place.ts";
import { installTools } from "./install-script.ts";
import { denyAllOther } from "./security-rules.ts";
import { parameter } from "./template.ts";
import type { Parameter, Template } from "./template.ts";
import { machineTemplate } from "./virtual-machine.ts";
import { shellScript } from "../../syntax/index.ts";
import helper from "./scripts/helper-vm.sh" with { type: "text" };

export const toolsParameters: Readonly<Record<string, Parameter>> = {
  toolsUrl: {
    type: "string",
    about:
      "URL of a folder with SHA256SUMS and the files that it lists, reachable from the site; without a trailing slash.",
    fromShell: "$TOOLS_URL",
  },
  toolsSha256: { type: "string", about: "SHA-256 of the file SHA256SUMS in hexadecimal.", fromShell: "$TOOLS_SHA256" },
};

export const operatorRange: Parameter = {
  type: "string",
  about: "Allowed sources for SSH: an address range, or VirtualNetwork for all connected networks.",
  byDefault: "VirtualNetwork",
};

/** The machine that builds the cluster. It is kept, because scaling and upgrades must also run there. */
export function helperTemplate(place: HubPlace): Template {
  return machineTemplate(place, {
    what: "helper",
    rules: [
      {
        name: "allow-operators",
        about: "SSH for operators.",
        direction: "Inbound",
        access: "Allow",
        protocol: "Tcp",
        from: [`[${parameter("operatorRange")}]`],
        ports: [22],
      },
      denyAllOther("Inbound"),
    ],
    rulesParameters: { operatorRange },
    install: helperScript(place),
    environment: { TOOLS_URL: "toolsUrl", TOOLS_SHA256: "toolsSha256" },
    parameters: toolsParameters,
  });
}

export function helperScript(place: HubPlace): string {
  const { version } = place.platform.engine;
  return shellScript(helper, { ENGINE_VERSION: version }, { "install-tools": installTools(place) });
}
