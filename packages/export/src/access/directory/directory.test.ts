import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { changed, example, fileOf } from "../../testing/example-fleets.ts";
import { allFiles } from "../../testing/examples.ts";
import { inFolder } from "../../testing/shell-scripts.ts";
import { nicknameOf } from "./graph-script.ts";
import { accessFamily } from "../index.ts";

describe("the directory's groups (R113, R114, R115)", () => {
  it("are made by Microsoft Graph where the Hubs use Azure AD, and in Active Directory where they use AD FS", () => {
    const scripts = (name: string) =>
      allFiles(accessFamily, example(name).fleet)
        .map(({ path }) => path)
        .filter((path) => path.startsWith("_directory/"));
    expect(scripts("ratings-azure-stack-hub")).toEqual(["_directory/create-groups.sh"]);
    expect(scripts("ratings-disconnected")).toEqual(["_directory/Create-Groups.ps1"]);
    expect(scripts("ratings")).toEqual([]);
  });

  it("has names that a directory takes", () => {
    expect(nicknameOf("Seattle K8s Cluster Contributor")).toBe("Seattle-K8s-Cluster-Contributor");
    expect(nicknameOf("Ops; 'the lot'")).toBe("Ops-the-lot");
    expect(nicknameOf("…")).toBe("group");
  });

  it("are made once, nested, and told: run against a stand-in for az", () => {
    const fleet = changed("ratings-azure-stack-hub", [
      "Builds and repairs every cluster",
      "Builds; repairs 'each' cluster",
    ]);
    const script = fileOf(accessFamily, fleet, "_directory/create-groups.sh");
    const log = inFolder(
      [
        { path: "create.sh", content: script, executable: true },
        { path: "bin/az", content: FAKE_AZ, executable: true },
      ],
      (folder) => {
        const run = () =>
          spawnSync(join(folder, "create.sh"), {
            cwd: folder,
            encoding: "utf8",
            env: { PATH: `${folder}/bin:${process.env["PATH"]}`, STATE: folder },
          });
        const [first, second] = [run(), run()];
        expect(first.stderr).toContain("created K8s Cluster Contributor");
        expect(first.stdout.split("\n").filter(Boolean)).toHaveLength(fleet.access.groups.length);
        expect([second.status, second.stderr]).toEqual([
          0,
          first.stderr.replaceAll("created ", "exists: ").replaceAll(/^.* is now a member of .*\n/gm, ""),
        ]);
        return readFileSync(join(folder, "bodies"), "utf8");
      },
    );
    const bodies = log
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line));
    expect(bodies[0]).toEqual({
      displayName: "K8s Cluster Contributor",
      description: "Builds; repairs 'each' cluster",
      mailEnabled: false,
      mailNickname: "K8s-Cluster-Contributor",
      securityEnabled: true,
    });
    expect(bodies.filter((body) => "@odata.id" in body)).toEqual([
      { "@odata.id": "https://graph.example/v1.0/directoryObjects/id-1" },
      { "@odata.id": "https://graph.example/v1.0/directoryObjects/id-1" },
    ]);
  });
});

/** Remembers groups in files, as a directory would. */
const FAKE_AZ = `#!/usr/bin/env bash
cd "$STATE"
all="$*"
case "$all" in
  "cloud show"*) echo https://graph.example/ ;;
  *"--method GET"*"/groups --uri"*) name="\${all#*displayName eq \\'}"; name="\${name%%\\'*}"; [ ! -e "group-$name" ] || cat "group-$name" ;;
  *"--method POST"*"/groups --headers"*)
    echo "$9" >> bodies
    name="\${9#*displayName\\":\\"}"; name="\${name%%\\"*}"
    id="id-$(($(ls group-* 2> /dev/null | wc -l) + 1))"; echo "$id" > "group-$name"; echo "$id" ;;
  *"--method GET"*"/members"*) url="$5"; [ ! -e "members-$(basename "$(dirname "$url")")" ] || cat "members-$(basename "$(dirname "$url")")" ;;
  *"--method POST"*'/members/$ref'*)
    echo "$9" >> bodies
    group="$(basename "$(dirname "$(dirname "$5")")")"; member="\${9##*/}"; echo "\${member%%\\"*}" >> "members-$group" ;;
  *) exit 9 ;;
esac
`;
