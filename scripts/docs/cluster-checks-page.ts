import { clusterChecks } from "@holdfast/check/cluster-checks";

export function clusterChecksPage(): string {
  const sections = clusterChecks.map(
    ({ id, asks, why, severity }) => `## ${id}\n\n${asks}\n\n${why}\n\nSeverity: ${severity}.\n`,
  );
  return `# Cluster checks

\`holdfast doctor\` checks the live clusters for problems that the fleet file can't show. Run it before the first deployment, and to troubleshoot.
Some checks report a different severity in special cases. This page is generated: \`npm run docs\`.

\`\`\`sh
holdfast doctor holdfast.yaml                  # all clusters; contexts are named after the sites
holdfast doctor --site seattle --format json   # one cluster, as JSON
\`\`\`

Exit codes: 0 no errors, 1 errors or an unreachable cluster, 2 no cluster responds.

${sections.join("\n")}`;
}
