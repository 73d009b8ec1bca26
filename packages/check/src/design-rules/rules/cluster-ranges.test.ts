import { describe } from "vitest";
import { testRule } from "../testing/test-rule.ts";
import { clusterRanges } from "./cluster-ranges.ts";

/** With the Azure plugin, which the examples have, pods have no range of their own. */
const kubenet = ["networkPlugin: azure\n      networkPolicy: azure", "networkPlugin: kubenet"] as const;
const pods = (range: string) => [kubenet, withPods(range)] as const;
const withPods = (range: string) =>
  ["      serviceRange: 10.120.0.0/16", `      podRange: ${range}\n      serviceRange: 10.120.0.0/16`] as const;
const services = (range: string, dns: string) =>
  [
    [
      "serviceRange: 10.120.0.0/16\n      dnsServiceAddress: 10.120.0.10",
      `serviceRange: ${range}\n      dnsServiceAddress: ${dns}`,
    ],
  ] as const;
const space = (range: string) =>
  [
    ["addressSpaces: [10.100.0.0/16]", `addressSpaces: [${range}]`],
    ["range: 10.100.0.0/23", "range: 10.100.1.0/25"],
    ["gatewaySubnet: 10.100.255.224/27", "gatewaySubnet: 10.100.1.128/27"],
    ["firstControlPlaneAddress: 10.100.1.229", "firstControlPlaneAddress: 10.100.1.100"],
  ] as const;
const at = (key: string) => [`error sites[0].network.${key}`];
const hub = "ratings-azure-stack-hub";

describe("cluster-ranges (R65, R71)", () => {
  testRule(clusterRanges, [
    {
      what: "refuses pods in the site's own network",
      example: hub,
      edits: pods("10.100.64.0/18"),
      findings: at("podRange"),
    },
    {
      what: "refuses pods in a linked site's network",
      example: hub,
      edits: pods("10.101.0.0/16"),
      findings: at("podRange"),
    },
    {
      what: "refuses pods in the witness's network",
      example: hub,
      edits: pods("10.102.0.0/17"),
      findings: at("podRange"),
    },
    { what: "lets them be in what no link leads to", example: hub, edits: pods("10.103.0.0/16"), findings: [] },
    { what: "lets pods of two sites have the same range", example: hub, edits: pods("10.111.0.0/16"), findings: [] },
    {
      what: "refuses services among the pods",
      example: hub,
      edits: [...pods("10.110.0.0/16"), ...services("10.110.128.0/20", "10.110.128.10")],
      findings: at("serviceRange"),
    },
    {
      what: "lets services stand beside them",
      example: hub,
      edits: services("10.111.0.0/20", "10.111.0.10"),
      findings: [],
    },
    {
      what: "refuses services in a linked site's network",
      example: hub,
      edits: services("10.101.16.0/20", "10.101.16.10"),
      findings: at("serviceRange"),
    },
    {
      what: "refuses the first service address for DNS",
      example: hub,
      edits: services("10.120.0.0/16", "10.120.0.1"),
      findings: at("dnsServiceAddress"),
    },
    {
      what: "refuses the last",
      example: hub,
      edits: services("10.120.0.0/16", "10.120.255.255"),
      findings: at("dnsServiceAddress"),
    },
    { what: "takes the second", example: hub, edits: services("10.120.0.0/16", "10.120.0.2"), findings: [] },
    {
      what: "refuses a pod range with fewer /24 than nodes",
      example: hub,
      edits: [...pods("10.110.0.0/21"), ["name: workers, count: 3", "name: workers, count: 5"]],
      findings: at("podRange"),
    },
    {
      what: "takes one with exactly as many: 3 + 4 + 1",
      example: hub,
      edits: [...pods("10.110.0.0/21"), ["name: workers, count: 3", "name: workers, count: 4"]],
      findings: [],
    },
    {
      what: "says that the Azure plugin does not use a pod range",
      example: hub,
      edits: [withPods("10.110.0.0/16")],
      findings: ["warning sites[0].network.podRange"],
    },
    {
      what: "refuses an address space of fewer than nine host bits for the Azure plugin",
      example: hub,
      edits: space("10.100.1.0/24"),
      findings: ["error sites[0].network.addressSpaces[0]"],
    },
    {
      what: "takes nine",
      example: hub,
      edits: space("10.100.0.0/23"),
      findings: [],
    },
  ]);
});
