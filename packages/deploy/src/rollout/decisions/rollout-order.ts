/** A member of the fleet, with the properties that the order of a rollout depends on. */
export interface OrderedSite<Name extends string = string> {
  readonly name: Name;
  readonly role: "site" | "witness";
  /** True if a rollout of this fleet has completed there. */
  readonly isDeployed: boolean;
  /** The stores whose primary is there now. */
  readonly primaryOf: readonly string[];
}

/**
 * Returns groups of sites. The sites of a group are changed together, one group after the other. Existing sites are changed one by one: the witness first,
 * because users don't notice it, and the sites of primaries last, after the change has worked at the others. New sites follow, all in one group: their
 * databases and voters need each other, and the existing sites must accept them first.
 */
export function rolloutOrder<Name extends string>(sites: readonly OrderedSite<Name>[]): readonly (readonly Name[])[] {
  const weight = ({ role, primaryOf }: OrderedSite): number => (role === "witness" ? -1 : primaryOf.length);
  const running = sites.filter(({ isDeployed }) => isDeployed).toSorted((a, b) => weight(a) - weight(b));
  const fresh = sites.filter(({ isDeployed }) => !isDeployed);
  return [...running.map(({ name }) => [name]), ...(fresh.length === 0 ? [] : [fresh.map(({ name }) => name)])];
}
