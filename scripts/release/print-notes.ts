import { readFileSync } from "node:fs";
import { version } from "@holdfast/fleet/base";
import { notesOf } from "./changelog.ts";

process.stdout.write(`${notesOf(readFileSync("CHANGELOG.md", "utf8"), version)}\n`);
