/** Async services for mirror.spec: a primary with an interval timer, and a backup that reads before it writes. */
import type { AsyncService, ServiceContext, ServiceDisk } from "lockstep";
import PQueue from "p-queue";

type Send = ServiceContext["send"];

/** Changes its memory first, then makes two writes, and only then sends. */
class Primary {
  #version = 0;
  #acked = 0;
  #isWriting = false;
  readonly #disk: ServiceDisk;
  readonly #send: Send;

  constructor(disk: ServiceDisk, send: Send) {
    this.#disk = disk;
    this.#send = send;
  }

  get status() {
    return { version: this.#version, acked: this.#acked };
  }

  async open(): Promise<this> {
    this.#version = (await this.#disk.get("version")) ?? 0;
    setInterval(() => this.#isWriting || this.#copy(), 100);
    return this;
  }

  async write(limit: number): Promise<void> {
    if (this.#isWriting || this.#version >= limit) return;
    this.#isWriting = true;
    await this.#disk.put("intent", ++this.#version);
    await this.#disk.put("version", this.#version);
    this.#isWriting = false;
    this.#copy();
  }

  acknowledge(version: number): void {
    this.#acked = Math.max(this.#acked, version);
  }

  #copy(): void {
    if (this.#acked < this.#version) void this.#send("backup", { type: "Copy", version: this.#version });
  }
}

export const primary: AsyncService<{ node: Primary; limit: number }> = {
  start: async ({ disk, send, me }) => ({ node: await new Primary(disk, send).open(), limit: me.parameters.Versions }),
  async receive({ node, limit }, { type, version }) {
    if (type === "write") await node.write(limit);
    if (type === "Ack") node.acknowledge(version);
  },
  shows: ({ node }) => node.status,
};

/** Keeps nothing in memory. */
const backupWith = (concurrency: number): AsyncService<(version: number) => Promise<void>> => ({
  start({ disk, send }) {
    const queue = new PQueue({ concurrency });
    const store = async (version: number) => {
      if (version > ((await disk.get("version")) ?? 0)) await disk.put("version", version);
      await send("primary", { type: "Ack", version });
    };
    // Without an id, the queue would number its jobs, and no two idle states would be equal.
    return (version) => queue.add(() => store(version), { id: "store" });
  },
  receive: (store, { version }) => store(version),
  shows: (_store, disk) => ({ version: disk.version ?? 0 }),
});

export const backup = backupWith(1);
export const racyBackup = backupWith(2);
