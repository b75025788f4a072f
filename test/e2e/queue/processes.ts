/** Starts the processes that the queue tests need: Redis on a free loopback port, workers and clients. */
import { type ChildProcess, execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis, type RedisOptions } from "ioredis";
import { requireProgram } from "../../programs.ts";

/** Set it to `valkey-server` to test Valkey. */
const serverProgram = process.env.LOCKSTEP_REDIS_SERVER ?? "redis-server";

/** Polls until `condition` holds. The test's timeout catches a hang. */
export async function until(condition: () => unknown): Promise<void> {
  while (!(await condition())) await sleep(25);
}

export function isRunning(pid: number): boolean {
  // In a container without an init process, an orphan that has exited remains a zombie.
  const state = spawnSync(requireProgram("ps"), ["-o", "stat=", "-p", String(pid)], { encoding: "utf8" }).stdout.trim();
  return state !== "" && !state.startsWith("Z");
}

export class Program {
  readonly child: ChildProcess;
  output = "";
  errors = "";
  hasExited = false;
  readonly exit: Promise<number | null>;

  constructor(file: string, args: readonly string[], environment: object = {}, cwd?: string) {
    const inherited = { ...process.env, LOCKSTEP_QUEUE_PASSWORD: undefined, REDIS_PASSWORD: undefined };
    const env = { ...inherited, NO_COLOR: "1", FORCE_COLOR: undefined, ...environment };
    this.child = spawn(file, args, { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
    this.child.stdout!.setEncoding("utf8").on("data", (text) => (this.output += text));
    this.child.stderr!.setEncoding("utf8").on("data", (text) => (this.errors += text));
    this.exit = once(this.child, "close").then(([code]) => {
      this.hasExited = true;
      return code;
    });
  }

  /** Waits until the output matches, and rejects if the program exits first. */
  async prints(pattern: RegExp): Promise<void> {
    await until(() => this.hasExited || pattern.test(this.output));
    if (!pattern.test(this.output))
      throw new Error(`exited without printing ${pattern}:\n${this.output}${this.errors}`);
  }

  stop(signal: NodeJS.Signals): Promise<number | null> {
    this.child.kill(signal);
    return this.exit;
  }
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await new Promise((closed) => server.close(closed));
  return port;
}

/** The folder, the server and the programs of one test. */
export class Testbed {
  readonly folder = mkdtempSync(path.join(tmpdir(), "lockstep-queue-"));
  readonly #programs: Program[] = [];
  #settings: readonly string[] = [];
  server!: Program;
  port = 0;

  get url(): string {
    return `redis://127.0.0.1:${this.port}`;
  }

  start(...args: ConstructorParameters<typeof Program>): Program {
    const program = new Program(...args);
    this.#programs.push(program);
    return program;
  }

  /** Starts the server on a new port, which `settings` can name as `PORT`. */
  async startServer(...settings: readonly string[]): Promise<void> {
    this.#settings = settings;
    this.port = await freePort();
    try {
      await this.restartServer();
    } catch (error) {
      if (!/already in use/.test(String(error))) throw error;
      await this.startServer(...settings);
    }
  }

  /** Starts the server again on the same port, after it has stopped. */
  async restartServer(): Promise<void> {
    const args = ["--bind", "127.0.0.1", "--port", "PORT", "--dir", this.folder, "--save", "", ...this.#settings];
    this.server = this.start(
      requireProgram(serverProgram),
      args.map((arg) => (arg === "PORT" ? String(this.port) : arg)),
    );
    await this.server.prints(/Ready to accept connections/);
  }

  /** Sends one command on a connection of its own. */
  async command(words: readonly string[], options: RedisOptions = {}): Promise<unknown> {
    const redis = new Redis({ host: "127.0.0.1", port: this.port, retryStrategy: null, ...options });
    try {
      return await redis.call(words[0]!, ...words.slice(1));
    } finally {
      redis.disconnect();
    }
  }

  keys(options?: RedisOptions): Promise<readonly string[]> {
    return this.command(["KEYS", "*"], options) as Promise<string[]>;
  }

  /** Creates a self-signed certificate for 127.0.0.1. */
  createCertificate(): { readonly certificate: string; readonly key: string } {
    const [certificate, key] = [path.join(this.folder, "cert.pem"), path.join(this.folder, "key.pem")];
    const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=test";
    const names = ["-addext", "subjectAltName=IP:127.0.0.1"];
    execFileSync(requireProgram("openssl"), [...request.split(" "), ...names, "-out", certificate, "-keyout", key], {
      stdio: "pipe",
    });
    return { certificate, key };
  }

  async close(): Promise<void> {
    await Promise.all(this.#programs.map((program) => program.stop("SIGKILL")));
    rmSync(this.folder, { recursive: true, force: true });
  }
}
