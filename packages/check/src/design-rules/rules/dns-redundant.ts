import { membersOf, parseIpv4 } from "@holdfast/fleet";
import { isBelow } from "../hosts.ts";
import type { DesignRule, Path } from "../rule.ts";

export const dnsRedundant: DesignRule = {
  id: "dns-redundant",
  severity: "error",
  requirements: ["R31", "R33", "R106"],
  asks: "At least two locations run a DNS server for the zone, at addresses that the parent zone can delegate to.",
  why: "Users find the application by its host name. If the only DNS server fails, they can't reach any site, even if all are healthy.",
  example: {
    broken: "hostmaster: hostmaster@ratings.bank.example",
    fixed: "hostmaster: hostmaster@bank.example",
  },
  *check(fleet) {
    const { traffic } = fleet;
    if (traffic.provider !== "holdfast-dns") return;
    const servers = membersOf(fleet).flatMap(({ name, role, addresses }, index) => {
      const path: Path = [...(role === "site" ? ["sites", index] : ["witness"]), "addresses", "dns"];
      return addresses.dns === undefined ? [] : [{ name, path, ...addresses.dns }];
    });
    if (servers.length < 2) {
      yield {
        path: ["traffic", "zone"],
        message:
          servers[0] === undefined
            ? `the zone ${traffic.zone} has no DNS server`
            : `users can't find the application if ${servers[0].name} fails: it runs the only DNS server of ${traffic.zone}`,
        hint: "Add addresses.dns to each site and to the witness.",
      };
    }
    for (const [index, { name, path, host, port }] of servers.entries()) {
      const twin = servers.slice(0, index).find((earlier) => earlier.host === host);
      if (twin !== undefined) {
        yield {
          path,
          message: `the DNS servers of ${name} and ${twin.name} have the same address, so only one of them can respond`,
          hint: "Use a different address for each.",
          related: [{ path: twin.path, message: `the address of ${twin.name}` }],
        };
      }
      if (port !== 53) {
        yield {
          path,
          severity: "warning",
          message: `the DNS server of ${name} uses port ${port}, but resolvers use only port 53`,
          hint: "Remove the port, or forward port 53 to it.",
        };
      }
      if (parseIpv4(host) === undefined && isBelow(host, traffic.zone)) {
        yield {
          path,
          message: `${host} can't be resolved: it is the name of a DNS server inside the zone that this server hosts`,
          hint: "Use an IPv4 address.",
        };
      }
    }
    if (!traffic.zone.includes(".")) {
      yield {
        path: ["traffic", "zone"],
        severity: "warning",
        message: `${traffic.zone} is a top-level domain, which can't be delegated to you`,
        hint: "Use a subdomain of a domain that you own, for example ratings.contoso.com.",
      };
    }
    if (isBelow(traffic.hostmaster.slice(traffic.hostmaster.indexOf("@") + 1).toLowerCase(), traffic.zone)) {
      yield {
        path: ["traffic", "hostmaster"],
        severity: "advice",
        message: `mail to ${traffic.hostmaster} can't be delivered, because ${traffic.zone} has no mail server`,
        hint: "Set `hostmaster` to a mailbox in another domain.",
      };
    }
  },
};
