import { mkdir, open, writeFile, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import type { Lsn } from "../lsn.ts";
import type { WalPoint } from "./receive.ts";
import { segmentName } from "./wal-messages.ts";
import type { WalSink } from "./wal-stream.ts";

/** Writes WAL files into the data folder of a copy, where PostgreSQL reads them when it starts. */
export class WalFiles implements WalSink {
  readonly #folder: string;
  readonly #timeline: number;
  readonly #segmentBytes: number;
  #segment: { readonly name: string; readonly file: FileHandle } | undefined;
  #written: Lsn;

  /** `from` must be the start of a segment. */
  constructor(dataFolder: string, from: WalPoint, segmentBytes: number) {
    this.#folder = join(dataFolder, "pg_wal");
    this.#timeline = from.timeline;
    this.#segmentBytes = segmentBytes;
    this.#written = from.position;
  }

  async write(_start: Lsn, bytes: Buffer): Promise<void> {
    let done = 0;
    while (done < bytes.length) {
      const file = await this.#fileAt(this.#written);
      const offset = Number(this.#written % BigInt(this.#segmentBytes));
      const length = Math.min(bytes.length - done, this.#segmentBytes - offset);
      await file.write(bytes, done, length, offset);
      done += length;
      this.#written += BigInt(length);
    }
  }

  async flush(): Promise<Lsn> {
    await this.#segment?.file.datasync();
    return this.#written;
  }

  async close(): Promise<void> {
    await this.#segment?.file.close();
    this.#segment = undefined;
  }

  async #fileAt(position: Lsn): Promise<FileHandle> {
    const name = segmentName(this.#timeline, position, BigInt(this.#segmentBytes));
    if (this.#segment?.name === name) return this.#segment.file;
    await this.flush();
    await this.close();
    await mkdir(join(this.#folder, "archive_status"), { recursive: true, mode: 0o700 });
    const file = await open(join(this.#folder, name), "w", 0o600);
    this.#segment = { name, file };
    await file.truncate(this.#segmentBytes);
    // Mark the file as archived, because the server that wrote it archives it.
    await writeFile(join(this.#folder, "archive_status", `${name}.done`), "", { mode: 0o600 });
    return file;
  }
}
