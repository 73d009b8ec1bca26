import { messageOf, type Log } from "../log.ts";
import { close, connect, type Login } from "../server/session.ts";

/**
 * Finds out when commits certainly wait for the listed standbys. A change from one list to another takes effect within moments. But if the list was empty
 * before, commits start to wait only when the checkpointer sets a flag in shared memory (UpdateSharedMemoryConfig in checkpointer.c), even if
 * sessions already show the new list. The checkpointer reads its settings before each checkpoint. So request a checkpoint: when it has finished,
 * the flag is set.
 */
export class CommitWaits {
  readonly #log: Log;
  readonly #onCheckpoint: () => void;
  /** Increases when the server starts, and when its list becomes empty. */
  #period = 0;
  #confirmed = -1;
  #pending = -1;

  constructor(log: Log, onCheckpoint: () => void) {
    this.#log = log;
    this.#onCheckpoint = onCheckpoint;
  }

  /** All processes of a new server have the list that it started with. */
  started(syncStandbys: readonly string[]): void {
    this.#period += 1;
    if (syncStandbys.length > 0) this.#confirmed = this.#period;
  }

  emptied(): void {
    this.#period += 1;
  }

  /** Returns true if commits wait. Otherwise starts a checkpoint. */
  confirm(login: Login): boolean {
    const period = this.#period;
    if (this.#confirmed === period) return true;
    if (this.#pending === period) return false;
    this.#pending = period;
    checkpoint(login)
      .then(() => (this.#confirmed = period))
      .catch((error: unknown) => this.#log.debug({ error: messageOf(error) }, "the checkpoint failed"))
      .finally(() => {
        if (this.#pending === period) this.#pending = -1;
        this.#onCheckpoint();
      });
    return false;
  }
}

/** Uses a separate session, because a checkpoint may take long on a busy server. */
async function checkpoint(login: Login): Promise<void> {
  const client = await connect(login);
  await client.query("checkpoint").finally(() => close(client));
}
