import { registersOf, secretsAt } from "@holdfast/deploy/manifests";
import type { RequiredSecret, SecretSource, SiteContext } from "@holdfast/deploy/manifests";
import { PEER_KUBECONFIG, VOTER_TOKEN, peerSecretName } from "@holdfast/fleet/cluster-objects";

/** Renders the page that lists each Secret's name and purpose. It contains no secret values. */
export function describeSecrets(context: SiteContext): string {
  const logins: PeerLogin[] = [];
  const others: RequiredSecret[] = [];
  for (const secret of secretsAt(context)) {
    const source = secret.keys.find(({ key }) => key === PEER_KUBECONFIG)?.source;
    if (source?.kind === "peer-kubeconfig") logins.push({ secret, voter: source.voter, server: source.server });
    else others.push(secret);
  }
  return [
    `# Secrets that ${context.name} needs\n`,
    ...(others.length === 0 && logins.length === 0 ? ["This site's manifests use no Secrets.\n"] : []),
    ...(others.length === 0
      ? []
      : ["Create these Secrets before you apply the manifests. holdfast never writes their values to files.\n"]),
    ...others.map(describeSecret),
    ...describeLogins(context, logins),
  ].join("\n");
}

function describeSecret({ namespace, name, type, keys, sameAtEverySite }: RequiredSecret): string {
  return [
    `## ${namespace}/${name}\n`,
    `Type \`${type}\`, ${sameAtEverySite ? "same values at every site" : "different values at each site"}.\n`,
    "| key | purpose | value |",
    "| --- | --- | --- |",
    ...keys.map(({ key, purpose, source }) => `| \`${key}\` | ${purpose} | ${describeSource(source)} |`),
    "",
  ].join("\n");
}

function describeSource(source: SecretSource): string {
  switch (source.kind) {
    case "fixed":
      return `\`${source.value}\``;
    case "random":
      return "random, URL-safe";
    case "age-identity":
      return "an age private key, as printed by `age-keygen`";
    case "template":
      return `\`${source.template}\``;
    case "given":
      return "provided by you";
    case "certificate":
      return "PEM; created by `holdfast apply` or cert-manager";
    case "authority":
      return "PEM; `ca.crt` of the servers' certificates";
    case "peer-kubeconfig":
      return `a kubeconfig for \`${source.server}\``;
  }
}

interface PeerLogin {
  readonly secret: RequiredSecret;
  readonly voter: string;
  readonly server: string;
}

/**
 * Lists all logins in one section, because each site has one per peer. Explains how to create them, because vaults don't contain
 * them.
 */
function describeLogins({ name: site, fleet }: SiteContext, logins: readonly PeerLogin[]): readonly string[] {
  const [first] = logins;
  if (first === undefined) return [];
  const { namespace } = first.secret;
  const registers = registersOf(fleet).map((name) => `\`${name}\``);
  return [
    "## Logins to the other voters\n",
    `Type \`Opaque\`, different at each site. The controller uses them to store ${registers.join(", ")} with the other voters, and they have no other`,
    "permissions. Create them after the manifests were applied at the voter, and again after its token was replaced. The controller",
    "reports missing logins, and reloads a login if a voter rejects it.\n",
    "| Secret | key | voter | server |",
    "| --- | --- | --- | --- |",
    ...logins.map(
      ({ secret, voter, server }) =>
        `| \`${secret.namespace}/${secret.name}\` | \`${PEER_KUBECONFIG}\` | ${voter} | \`${server}\` |`,
    ),
    "",
    `The voter's API server writes its token and certificate authority to its Secret \`${namespace}/${VOTER_TOKEN}\`. With kubectl`,
    "contexts named after the sites, this command creates one login without showing its values:\n",
    "```sh",
    `voter=${first.voter} server=${first.server}`,
    `kubectl --context $voter --namespace ${namespace} get secret ${VOTER_TOKEN} --output go-template='`,
    "apiVersion: v1",
    "kind: Config",
    "clusters:",
    `  - { name: voter, cluster: { server: "'$server'", certificate-authority-data: "{{ index .data "ca.crt" }}" } }`,
    `users: [{ name: voter, user: { token: "{{ base64decode .data.token }}" } }]`,
    "contexts: [{ name: voter, context: { cluster: voter, user: voter } }]",
    "current-context: voter",
    `' | kubectl --context ${site} --namespace ${namespace} create secret generic ${peerSecretName("$voter")} --from-file=${PEER_KUBECONFIG}=/dev/stdin`,
    "```",
    "",
  ];
}
