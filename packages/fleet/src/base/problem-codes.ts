/**
 * All codes of problems, with their meaning and remedy. Codes are stable, because scripts match them. docs/reference/errors.md is generated from
 * this table.
 */
export const problemCodes = {
  "file-unreadable": {
    meaning: "A file could not be read.",
    remedy: "Check the path and the permissions.",
  },
  "file-exists": {
    meaning: "The file to create already exists.",
    remedy: "Remove it, or choose another path.",
  },
  "file-unwritable": { meaning: "A file could not be written.", remedy: "Check the path and the permissions." },
  "document-empty": { meaning: "The fleet file is empty.", remedy: "Create one with `holdfast init`." },
  "not-a-fleet-file": {
    meaning: "The file is valid YAML or JSON, but describes something other than a fleet.",
    remedy: "Check the path, or create a fleet file with `holdfast init`.",
  },
  "document-too-complex": {
    meaning: "The file exceeds the limits for size, depth or aliases.",
    remedy:
      "Remove unrelated content, and replace aliases with their values. A fleet can't be split into several files.",
  },
  "yaml-syntax": {
    meaning: "The text is not valid YAML or JSON.",
    remedy: "Correct the line in the message. Common causes are indentation and quotes.",
  },
  "duplicate-key": { meaning: "A key occurs twice in the same map.", remedy: "Remove one of them." },
  "unknown-key": {
    meaning: "The fleet file format has no such key.",
    remedy: "Use the suggested key. docs/reference/fleet-file.md lists all keys.",
  },
  "missing-key": { meaning: "A required key is missing.", remedy: "Add it." },
  "wrong-type": {
    meaning: "A value has the wrong type, for example a number instead of a string.",
    remedy: "Use the type that the message names. Put quotes around strings that look like numbers.",
  },
  "invalid-value": { meaning: "The value is not allowed.", remedy: "Use one of the values that the message lists." },
  "unknown-name": {
    meaning: "A name refers to something that the file doesn't define.",
    remedy: "Correct the name, or define what it refers to.",
  },
  "duplicate-name": { meaning: "Two things have the same name.", remedy: "Rename one of them." },
  contradiction: {
    meaning: "Two parts of the file contradict each other.",
    remedy: "Change one of the two places that the message shows.",
  },
  "secret-in-plain-text": {
    meaning: "The file contains what looks like a password, key or token.",
    remedy:
      "Move it to a Kubernetes Secret, and refer to that under `secrets`. Then replace the password, key or token, because it may have been read.",
  },
  "secret-missing": {
    meaning:
      "A site needs a value that holdfast can't generate: a certificate's key, a registry login, or a password of another service.",
    remedy:
      "Run the `kubectl` command in the message, then repeat your command. Other sites that need the same value get a copy.",
  },
  "secret-site-unreachable": {
    meaning:
      "A password must be the same at several sites. The sites that responded don't have it, but another one may.",
    remedy: "Run the command again when the site is reachable.",
  },
  "secret-differs": {
    meaning: "Two sites have different values for a password that must be the same.",
    remedy:
      "Delete the wrong one with the `kubectl` command in the message, then repeat your command: it copies the other value.",
  },
  "package-unusable": {
    meaning: "A Helm chart, Kustomize folder or folder of manifests could not be rendered.",
    remedy:
      "The message contains the error of Helm or Kustomize. For the full output, run that program in the folder of the fleet file.",
  },
  "registry-unreachable": {
    meaning: "A container registry is unreachable.",
    remedy: "Check its name and the network. If you use a proxy, set HTTPS_PROXY.",
  },
  "registry-untrusted": {
    meaning: "The certificate of a container registry isn't signed by a CA that this machine trusts.",
    remedy: "Set NODE_EXTRA_CA_CERTS to your organisation's CA certificate.",
  },
  "registry-login": {
    meaning: "A container registry refused the login, or the account lacks a permission.",
    remedy: "Run `docker login HOST` with an account that may push (or pull).",
  },
  "registry-error": {
    meaning: "A container registry failed or sent corrupted data.",
    remedy: "Try again. If the error persists, check the log and disk space of the registry.",
  },
  "image-not-found": {
    meaning: "The image doesn't exist in this registry or file, or not for this platform.",
    remedy: "Check the name, the tag and `--platform`.",
  },
  "image-part-missing": {
    meaning: "A program that an image needs isn't installed on this machine.",
    remedy: "Run the command in the message.",
  },
  "rotation-blocked": {
    meaning: "Passwords, tokens or logins could not be renewed, or not completely, without interrupting the service.",
    remedy:
      "Follow the message, then run `holdfast rotate` again to complete the rotation. Until then, the old values work.",
  },
  "lab-already-running": {
    meaning: "A lab is already running in this state folder.",
    remedy: "Use the running lab, stop it with `holdfast lab down`, or set HOLDFAST_LAB_DIR to another folder.",
  },
  "lab-not-running": { meaning: "The command needs a running lab.", remedy: "Start one with `holdfast lab up FILE`." },
  "lab-not-built": { meaning: "The lab's programs have not been built.", remedy: "Run `npm run build`." },
  "lab-platform-unsupported": {
    meaning: "The lab runs only on Linux.",
    remedy: "Run it in a Linux container or virtual machine.",
  },
  "lab-folder-unwritable": {
    meaning: "The lab can't write to its state folder, or the folder contains other files.",
    remedy: "Correct the permissions, or set HOLDFAST_LAB_DIR to an empty folder.",
  },
  "lab-port-taken": {
    meaning: "A port that the lab needs is in use.",
    remedy: "Stop the program that uses it, or choose another port with --port.",
  },
  "lab-site-failed": {
    meaning: "A site of the lab stopped or did not become ready.",
    remedy: "Check the end of its log, which the message contains or refers to.",
  },
  "lab-not-served": {
    meaning: "The sites run, but the application doesn't respond under its host name.",
    remedy: "Check `holdfast lab status` and `holdfast lab logs SITE`.",
  },
  "lab-ended": { meaning: "The lab was stopped while a command waited for it.", remedy: "Start it again." },
  "lab-site-unknown": { meaning: "The lab has no site with this name.", remedy: "Use a site that the message lists." },
  "lab-pod-unknown": {
    meaning: "No pod name at this site starts with this prefix.",
    remedy: "Use a pod that the message lists.",
  },
  "lab-outdated": {
    meaning: "Sites, links or programs in the fleet file have changed, which a running lab can't apply.",
    remedy: "Restart the lab: `holdfast lab down`, then `holdfast lab up FILE`.",
  },
  "lab-site-state": {
    meaning: "The command isn't possible in the current state of the site.",
    remedy: "Check the states with `holdfast lab status`.",
  },
  "lab-link-unknown": {
    meaning: "The lab has no link between these sites.",
    remedy: "Use a link that the message lists.",
  },
  "lab-postgresql-missing": {
    meaning: "The fleet has a PostgreSQL store, but the lab found no PostgreSQL on this machine.",
    remedy:
      "Install holdfast with its optional dependencies, or install PostgreSQL 16 or newer and add it to the PATH.",
  },
  "lab-documentdb-missing": {
    meaning: "The fleet has a store with `engine: documentdb`, which is not installed on this machine.",
    remedy:
      "Run `holdfast lab install documentdb`, or set HOLDFAST_DOCUMENTDB_BIN_DIR to a folder with PostgreSQL and the extension.",
  },
  "lab-install-failed": {
    meaning: "`holdfast lab install` could not download or unpack the database.",
    remedy: "Follow the message and try again. Nothing was changed.",
  },
  "lab-fleet-too-large": {
    meaning: "The fleet has more sites than the lab supports.",
    remedy: "Use a fleet file with fewer sites.",
  },
  "backup-missing": {
    meaning: "The store has no backups, or no site can take one.",
    remedy: "Configure `backups` in the fleet file, then run `holdfast apply`.",
  },
  "store-unknown": {
    meaning: "The fleet has no PostgreSQL store with this name.",
    remedy: "Use a store that the message lists. For MongoDB stores, MongoDB elects the primary.",
  },
  "site-unknown": {
    meaning: "The fleet or the store has no site with this name.",
    remedy: "Use a site that the message lists.",
  },
  "clusters-unknown": {
    meaning: "No kubeconfig contexts were found for the clusters of the sites.",
    remedy:
      "Name the contexts in your kubeconfig like the sites, or use `--context SITE=NAME`. A running lab is found automatically.",
  },
  "site-unreachable": {
    meaning: "The cluster of one site doesn't respond. The command continued with the others.",
    remedy: "Check the reason in the message, then the network, the kubeconfig and the site.",
  },
  "sites-unreachable": {
    meaning: "No cluster responds.",
    remedy: "Check the reason for each site in the message, then the network, the kubeconfig and the sites.",
  },
  "fleet-not-deployed": {
    meaning: "The clusters respond, but no holdfast controller has reported a status.",
    remedy:
      "Deploy the fleet with `holdfast apply`. If it is deployed already, check the pods in the namespace holdfast-system.",
  },
  "cluster-foreign": {
    meaning: "A context points to the cluster of another fleet or site. Nothing was changed.",
    remedy: "Set the right context with `--context SITE=NAME`. Each site needs its own cluster.",
  },
  "cluster-refused": {
    meaning: "Your login lacks a permission that the command needs.",
    remedy: "Use a login with the deployer role, which `holdfast render --only access` writes.",
  },
  "change-refused": {
    meaning: "A cluster rejected an object of the fleet. Nothing was applied.",
    remedy:
      "Check the server's reason in the message. If it doesn't know the kind of the object, install the operator that provides it.",
  },
  "confirmation-needed": {
    meaning: "The command changes clusters and needs a confirmation, but there is no terminal.",
    remedy: "Review the changes with `holdfast plan`, then add --yes.",
  },
  "rollout-conflict": {
    meaning: "Another command is changing the same sites, or has changed them after they were planned.",
    remedy:
      "Wait until it has finished, then run `holdfast plan` again. If a command was killed, its lock expires after 15 s.",
  },
  interrupted: {
    meaning: "The command was interrupted before it finished.",
    remedy: "Run it again: it continues where it stopped.",
  },
  "revision-unknown": {
    meaning: "No site has this revision.",
    remedy: "Use a revision that `holdfast history` lists. Each site keeps its last 10.",
  },
  "output-unwritable": {
    meaning: "Files could not be written to the output folder.",
    remedy: "Choose another folder with --out, or correct its permissions.",
  },
  "output-file-foreign": {
    meaning:
      "A file would be overwritten, but `.holdfast-render.json` is missing or doesn't list it as written by holdfast.",
    remedy: "Move the file, restore `.holdfast-render.json` from Git, or overwrite the file with --force.",
  },
  "output-file-edited": {
    meaning: "A rendered file was edited by hand. Rendering would overwrite the changes.",
    remedy:
      "Show the changes with `holdfast render --diff DIR`. Move them to the fleet file, or discard them with --force.",
  },
  "output-record-broken": {
    meaning: "The list of rendered files in the output folder is damaged.",
    remedy: "Restore `.holdfast-render.json` from Git, or create a new one with --force.",
  },
  unexpected: {
    meaning: "Internal error.",
    remedy: "Please report it, with the command line and the output.",
  },
  usage: { meaning: "The command line is invalid.", remedy: "Run `holdfast --help`, or `holdfast COMMAND --help`." },
} as const satisfies Record<string, { meaning: string; remedy: string }>;

export type ProblemCode = keyof typeof problemCodes;
