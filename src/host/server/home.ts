/** What the servers of one check share: a temporary folder, their ports, the log of the preload, and the janitor. */
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { mkdirSync, realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import getPort from "get-port";
import { OperationLog } from "./operation-log.ts";
import { markOf } from "./process-tree.ts";

export const loopback = "127.0.0.1";

export class Home {
  readonly folder = join(realpathSync(tmpdir()), `lockstep-server-${randomBytes(6).toString("hex")}`);
  readonly operations: OperationLog;
  /** The value for `NODE_OPTIONS` that loads the preload. */
  readonly preload: string;
  readonly #janitor: ReturnType<typeof spawn>;
  readonly #ended: Promise<unknown>;
  readonly #leaders = new Set<number>();
  #ports: number[] = [];

  /** `dist` is the folder of the package's programs. The caller must call `close`. */
  constructor(dist: string) {
    this.preload = `--require ${JSON.stringify(join(dist, "server-preload.cjs"))}`;
    const args = [join(dist, "server-janitor.cjs"), this.folder];
    const env = { ...process.env, NODE_OPTIONS: undefined };
    const janitor = spawn(process.execPath, args, { detached: true, env, stdio: ["pipe", "ignore", "ignore"] });
    janitor.stdin.on("error", () => {});
    this.#janitor = janitor;
    this.#ended = new Promise((resolve) => janitor.on("exit", resolve).on("error", resolve));
    mkdirSync(this.folder, { mode: 0o700 });
    mkdirSync(markOf(this.folder, ""));
    this.operations = new OperationLog(this.folder);
  }

  /**
   * The runs use the same ports, which makes a collision with another check rare. They are below the range from which the kernel chooses, so no other program is given one
   * while its server is down.
   */
  async ports(count: number): Promise<readonly number[]> {
    const candidates = Array.from({ length: 100 }, () => 20_000 + (randomBytes(2).readUInt16LE() % 12_000));
    while (this.#ports.length < count) {
      const port = await getPort({ host: loopback, port: candidates, exclude: this.#ports });
      this.#ports.push(port);
    }
    return this.#ports;
  }

  /** Later runs get other ports. A client may still retry a call at the present ones. */
  abandonPorts(): void {
    this.#ports = [];
  }

  /** Tells the janitor whether a process group exists. */
  track(leader: number, exists: boolean): void {
    if (exists) this.#leaders.add(leader);
    else this.#leaders.delete(leader);
    this.#janitor.stdin!.write(`${JSON.stringify([...this.#leaders])}\n`);
  }

  /** Ends the remaining servers, and removes the folder. */
  async close(): Promise<void> {
    this.operations.close();
    this.#janitor.stdin!.end();
    await this.#ended;
  }
}
