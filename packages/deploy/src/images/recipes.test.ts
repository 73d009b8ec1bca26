import { readFileSync, readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { DOCUMENTDB_ENVIRONMENT } from "./documentdb.ts";
import { BASE_IMAGE, POSTGRES_IMAGE, recipes } from "./recipes.ts";

const root = join(import.meta.dirname, "../../../..");
const dockerfile = readFileSync(join(root, "images/Dockerfile"), "utf8");

it("makes the images that images/Dockerfile makes, on the same bases", () => {
  expect(dockerfile).toContain(`ARG NODE_IMAGE=${BASE_IMAGE}\nARG POSTGRES_IMAGE=${POSTGRES_IMAGE}\n`);
  const stages = dockerfile.split(/^FROM (?:runtime|\$\{POSTGRES_IMAGE\}) AS /m).slice(1);
  expect(stages.map((stage) => stage.split("\n")[0])).toEqual(recipes.map(({ name }) => name));
  for (const [index, { name, program, ports, chunks, folder, postgresql, documentdb }] of recipes.entries()) {
    const stage = stages[index] ?? "";
    expect(dockerfile).toContain(`FROM ${postgresql === true ? "${POSTGRES_IMAGE}" : "runtime"} AS ${name}\n`);
    expect(stage).toContain(`EXPOSE ${ports.join(" ")}\n`);
    expect(stage).toContain(`ENTRYPOINT ["node", "/app/${program}.js"]\n`);
    expect(stage.includes(`ENV ${DOCUMENTDB_ENVIRONMENT}\n`)).toBe(documentdb === true);
    const copied = [...stage.matchAll(/^COPY --from=build \/src\/(\S+)/gm)].map(([, path]) => path);
    expect(copied).toEqual([
      `packages/holdfast/dist/${program}.js`,
      ...(chunks === undefined ? [] : [`packages/holdfast/dist/chunks/${chunks}*.js`]),
      ...(folder === undefined ? [] : [`packages/holdfast/dist/${folder}`]),
    ]);
  }
});

it("lets images/Dockerfile install the packages of every workspace", () => {
  const { workspaces } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { workspaces: string[] };
  const folders = workspaces.flatMap((pattern) =>
    pattern.endsWith("/*")
      ? readdirSync(join(root, dirname(pattern))).map((name) => pattern.replace("*", name))
      : pattern,
  );
  for (const folder of folders) expect(dockerfile).toContain(`COPY ${folder}/package.json ${folder}/\n`);
});
