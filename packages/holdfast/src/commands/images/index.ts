import { Option } from "commander";
import type { Command } from "commander";
import {
  BASE_IMAGE,
  POSTGRES_IMAGE,
  RegistryClient,
  Repository,
  assembleImage,
  imageSource,
  pushImage,
  recipes,
  saveImages,
} from "@holdfast/deploy/images";
import type { Assembly, NamedImage, Platform, Recipe } from "@holdfast/deploy/images";
import { HoldfastError, version } from "@holdfast/fleet/base";
import { distFolder, findDocumentdbPackages } from "@holdfast/lab";
import type { Register } from "../command.ts";
import { formatOption } from "../../options/format-option.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { fleetFileLines } from "./fleet-file-lines.ts";
import type { PushedImage } from "./fleet-file-lines.ts";

interface Options {
  readonly registry: string;
  readonly base: string;
  readonly postgresBase: string;
  readonly platform: readonly Platform[];
  readonly plainHttp?: boolean;
  readonly format: "text" | "json";
}

export const register: Register = (command, terminal) => {
  command.addHelpText(
    "after",
    `
Builds the images from this installation and a base image with Node.js. Docker isn't needed.
${recipes.map(({ name, title }) => `  ${name.padEnd(25)} ${title}`).join("\n")}
holdfast-documentdb is only built if you name it. Run holdfast lab install documentdb first.
Credentials are read from ~/.docker/config.json (docker login, az acr login), proxies from HTTPS_PROXY, your own CA from NODE_EXTRA_CA_CERTS.`,
  );
  shared(
    command
      .command("push [images...]")
      .description("push the images to a registry, and print their digests for the fleet file"),
  ).action(async (names: readonly string[], options: Options) => {
    await push(chosen(names), options, terminal);
  });
  shared(
    command
      .command("save <file> [images...]")
      .description(
        "write the images to a tar file, for a site without network access (ctr images import, docker load, skopeo copy)",
      ),
  ).action(async (file: string, names: readonly string[], options: Options) => {
    if (recipes.some(({ name }) => name === file))
      throw new HoldfastError([
        {
          code: "usage",
          message: `"${file}" is an image, but the first argument is the file to write`,
          hint: `Run: holdfast images save images.tar ${file}`,
        },
      ]);
    await save(file, chosen(names), options, terminal);
  });
};

function shared(command: Command): Command {
  return command
    .requiredOption(
      "--registry <host[/path]>",
      "registry that the clusters pull from: registry.server of the fleet file",
    )
    .option("--base <image>", "base image with Node.js 20 or later: a name, or the path of an OCI layout", BASE_IMAGE)
    .option("--postgres-base <image>", "base image of holdfast-postgres, with PostgreSQL 16 or later", POSTGRES_IMAGE)
    .addOption(
      new Option("--platform <list>", "platforms of the nodes, for example linux/amd64,linux/arm64")
        .argParser(parsePlatforms)
        .default([{ os: "linux", architecture: "amd64" }], "linux/amd64"),
    )
    .option("--plain-http", "use HTTP instead of HTTPS; only for tests")
    .addOption(formatOption());
}

async function push(chosen: readonly Recipe[], options: Options, terminal: Terminal): Promise<void> {
  const { host, prefix } = splitRegistry(options.registry);
  const client = new RegistryClient(host, options);
  const pushed: PushedImage[] = [];
  for (const recipe of chosen) {
    const image = await assembleImage(recipe, assembly(options));
    const repository = new Repository(client, `${prefix}${recipe.name}`);
    const sent = await pushImage(repository, image, version);
    const { digest } = image.top.descriptor;
    pushed.push({ name: recipe.name, version, digest });
    terminal.err(`pushed ${recipe.name}:${version}, ${sent === 0 ? "already up to date" : `${megabytes(sent)} new`}\n`);
  }
  terminal.out(
    options.format === "json"
      ? `${JSON.stringify({ images: pushed }, null, 2)}\n`
      : fleetFileLines(options.registry, pushed),
  );
}

async function save(file: string, chosen: readonly Recipe[], options: Options, terminal: Terminal): Promise<void> {
  const images: NamedImage[] = [];
  for (const recipe of chosen) {
    const image = await assembleImage(recipe, assembly(options));
    images.push({ image, reference: `${options.registry}/${recipe.name}:${version}` });
  }
  await saveImages(file, images);
  const saved = images.map(({ reference, image }) => ({ reference, digest: image.top.descriptor.digest }));
  terminal.out(
    options.format === "json"
      ? `${JSON.stringify({ file, images: saved }, null, 2)}\n`
      : saved.map(({ reference, digest }) => `${reference}@${digest}\n`).join(""),
  );
  terminal.err(`saved ${saved.length} images to ${file}\n`);
}

function assembly({ base, postgresBase, platform, plainHttp = false }: Options): Assembly {
  return {
    base: imageSource(base, { plainHttp }),
    postgresBase: imageSource(postgresBase, { plainHttp }),
    documentdb: findDocumentdbPackages(process.env),
    platforms: platform,
    dist: distFolder(),
  };
}

function chosen(names: readonly string[]): readonly Recipe[] {
  const unknown = names.find((name) => !recipes.some((recipe) => recipe.name === name));
  if (unknown !== undefined)
    throw new HoldfastError([
      {
        code: "usage",
        message: `holdfast has no image "${unknown}"`,
        hint: `Available images: ${recipes.map(({ name }) => name).join(", ")}.`,
      },
    ]);
  return recipes.filter(({ name, documentdb }) => (names.length === 0 ? documentdb !== true : names.includes(name)));
}

function parsePlatforms(text: string): readonly Platform[] {
  return text.split(",").map((platform) => {
    const [os = "", architecture = "", ...rest] = platform.trim().split("/");
    if (os === "linux" && architecture !== "" && rest.length === 0) return { os, architecture };
    throw new HoldfastError([
      {
        code: "usage",
        message: `platform "${platform}" isn't supported`,
        hint: "Use linux/amd64 or linux/arm64.",
      },
    ]);
  });
}

/** Splits `contoso.azurecr.io/team` into the host and the prefix of image names. */
function splitRegistry(registry: string): { readonly host: string; readonly prefix: string } {
  const [, host = "", path] = /^([a-zA-Z0-9.-]+(?::\d+)?)(?:\/([a-z0-9._/-]+?))?\/?$/.exec(registry) ?? [];
  if (host !== "") return { host, prefix: path === undefined ? "" : `${path}/` };
  throw new HoldfastError([
    {
      code: "usage",
      message: `"${registry}" isn't a valid registry`,
      hint: "Use a host, optionally with a path: contoso.azurecr.io or registry.example.com/team",
    },
  ]);
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
