import { parseAllDocuments } from "yaml";
import { memoize } from "./memoize.ts";

/** Parses a rendered YAML file. Cached, because several tests read the same files, and many files are the same for all sites. */
export const documentsIn = memoize((text: string): readonly unknown[] =>
  parseAllDocuments(text).map((document) => document.toJS() as unknown),
);
