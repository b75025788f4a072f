/** One server with its folder and ports, through all its kills and restarts. */
import type { StdioOptions } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { closeSync, mkdirSync, openSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { x } from "tinyexec";
import { errorMessage } from "../../base/support/index.ts";
import type { NodeContext, RunningServer, ServerPlan } from "../../conformance/protocol/definition/index.ts";
import type { FilePoint } from "../../conformance/system/index.ts";
import { commandOf, ServerError } from "./command.ts";
import { type Home, loopback } from "./home.ts";
import { markOf, serverVariable, signalTrees } from "./process-tree.ts";
import { now, sleep } from "./sleep.ts";

export interface ServerContext {
  readonly plan: ServerPlan;
  readonly parameters: NodeContext["parameters"];
  readonly home: Home;
  /** How long a start may take, in milliseconds. */
  readonly patience: number;
  readonly members: RunningServer<unknown>["members"];
  /** Gets each piece of output. */
  print(server: string, text: string): void;
  /** Gets the number of writes that a start has made, and if it has finished, its milliseconds. */
  onStart(writes: number, milliseconds?: number): void;
}

/** One process, from its start to its end. */
interface Life {
  readonly leader: number | undefined;
  readonly killed: AbortController;
  /** Resolves when the process has exited, and when all that share its output have. */
  readonly exited: Promise<unknown>;
  readonly closed: Promise<unknown>;
  /** Set once it is being killed. */
  gone?: Promise<void>;
}

/** A server may go on loading after it has begun to listen. A write is awaited for this long then. */
const lateWriteMilliseconds = 25;
/** Killed processes get this long to release their port and their files. */
const releaseMilliseconds = 2000;

export class ServerProcess implements RunningServer<unknown> {
  readonly name: string;
  readonly port: number;
  readonly peerPort: number;
  readonly url: string;
  readonly folder: string;
  client: unknown;
  state: "down" | "starting" | "up" | "paused" = "down";
  /** Says how a process has ended by itself, or has failed to start. */
  exit: string | undefined;
  /** Emits `fault` with a word such as `killed`. */
  readonly events = new EventEmitter();
  readonly #context: ServerContext;
  #life: Life | undefined;
  #isRetired = false;

  constructor(name: string, parent: string, [port, peerPort]: readonly number[], context: ServerContext) {
    this.name = name;
    this.port = port!;
    this.peerPort = peerPort!;
    this.url = `http://${loopback}:${port}`;
    this.folder = join(parent, name);
    this.#context = context;
    mkdirSync(this.folder, { recursive: true });
  }

  get members(): RunningServer<unknown>["members"] {
    return this.#context.members;
  }

  get signal(): AbortSignal {
    return this.#life?.killed.signal ?? AbortSignal.abort();
  }

  get #subject(): string {
    return this.#context.plan.members ? `the server ${this.name}` : "the server";
  }

  readonly kill = async (): Promise<void> => {
    const life = this.#life;
    if (life) life.gone ??= this.#end(life);
    await life?.gone;
  };

  readonly restart = async (): Promise<void> => {
    await this.#clear();
    await this.#start();
  };

  readonly pause = (): void => {
    if (this.state !== "up") return;
    this.#send("SIGSTOP");
    this.state = "paused";
    this.events.emit("fault", "paused");
  };

  readonly resume = (): void => {
    if (this.state !== "paused") return;
    this.#send("SIGCONT");
    this.state = "up";
  };

  /** Returns when the second kill came, as in `before write data.json`. */
  async killDuringStart(moment: FilePoint | number): Promise<string> {
    await this.#clear();
    const hold = typeof moment === "number" ? undefined : this.#context.home.operations.hold([this.name], moment);
    const started = this.#start();
    const due = hold?.reached ?? sleep(moment as number).then(() => `after ${Math.round(moment as number)} ms`);
    try {
      const late = started.then(() => sleep(lateWriteMilliseconds));
      const place = await Promise.race([due, late]);
      if (place && typeof moment === "object") this.#context.onStart(moment.number);
      return place ?? "once it was ready";
    } finally {
      await this.kill();
    }
  }

  /** No later call starts it again, such as that of a handler which the check has given up. Its end is then no `exit`. */
  retire(): void {
    this.#isRetired = true;
    this.#life?.killed.abort();
  }

  async #end({ leader, killed, closed }: Life): Promise<void> {
    const end = now() + releaseMilliseconds;
    let isLeft = this.#send("SIGKILL");
    this.state = "down";
    this.events.emit("fault", "killed");
    killed.abort();
    await sleep(releaseMilliseconds, closed);
    for (; isLeft && now() < end; isLeft && (await sleep(1))) isLeft = this.#send("SIGKILL");
    if (leader !== undefined) this.#context.home.track(leader, false);
    this.#context.home.operations.releaseFor(this.name);
  }

  #send(signal: NodeJS.Signals): boolean {
    const leader = this.#life?.leader;
    return leader !== undefined && signalTrees([leader], signal, this.#context.home.folder, this.name);
  }

  /** Makes room for a new process. Whatever still listened on the port would pass for it. */
  async #clear(): Promise<void> {
    await this.kill();
    for (const end = now() + releaseMilliseconds; await this.#isListening(); await sleep(5))
      if (now() > end)
        throw new ServerError(`another program listens on port ${this.port}, which ${this.#subject} needs`);
  }

  async #isListening(): Promise<boolean> {
    const socket = connect(this.port, loopback);
    const isConnected = await once(socket, "connect").then(Boolean, () => false);
    socket.destroy();
    return isConnected;
  }

  async #start(): Promise<void> {
    if (this.#isRetired) throw new ServerError(`${this.#subject} belongs to a run that has ended`);
    const { home, plan, patience, onStart } = this.#context;
    const [began, count] = [now(), home.operations.count([this.name])];
    const life = this.#launch();
    this.#life = life;
    this.state = "starting";
    const { signal } = life.killed;
    let obstacle = `nothing listens on ${loopback}:${this.port}`;
    const poll = async (): Promise<void> => {
      for (; !signal.aborted && this.state === "starting"; await sleep(Math.min(1 + (now() - began) / 25, 50)))
        try {
          if (!(await this.#isListening())) continue;
          obstacle = "`connect` has not returned";
          const client = await plan.connect?.(this);
          if (!signal.aborted && this.state === "starting") [this.client, this.state] = [client, "up"];
          return;
        } catch (error) {
          obstacle = `\`connect\` threw ${errorMessage(error)}`;
        }
    };
    await sleep(patience, Promise.race([poll(), life.exited, once(signal, "abort")]));
    if (signal.aborted) return;
    if ((this.state as string) === "up") return onStart(count().writes, now() - began);
    this.exit ??= `${this.#subject} was not ready within the \`timeout\`: ${obstacle}`;
    await this.kill();
    throw new ServerError(this.exit);
  }

  #launch(): Life {
    const { plan, parameters, home, print } = this.#context;
    const { program, args, env } = commandOf(plan, this, parameters, home.preload);
    const mark = markOf(home.folder, this.name);
    const file = openSync(mark, "w");
    // In a process group of its own, it does not get Ctrl-C in the middle of a call. Some servers end with their input.
    const stdio: StdioOptions = ["pipe", "pipe", "pipe", file];
    const nodeOptions = { cwd: plan.directory, env: { ...env, [serverVariable]: mark }, stdio, detached: true };
    const child = x(program, args, { nodeOptions }).process!;
    closeSync(file);
    if (child.pid !== undefined) home.track(child.pid, true);
    for (const stream of [child.stdout, child.stderr])
      stream?.setEncoding("utf8").on("data", (text) => print(this.name, text));
    const killed = new AbortController();
    const exited = new Promise<string>((resolve) => {
      child.on("error", (error: NodeJS.ErrnoException) =>
        resolve(error.code === "ENOENT" ? `\`${program}\` is not installed, or not in PATH` : error.message),
      );
      child.on("exit", (code, signal) => {
        const early =
          this.state === "starting"
            ? ` before it was ready${code === 0 ? "; it must stay in the foreground" : ""}`
            : "";
        resolve(`${this.#subject} ${signal ? `was ended by ${signal}` : `exited with code ${code}`}${early}`);
      });
    }).then((text) => {
      if (!killed.signal.aborted) [this.exit, this.state] = [this.exit ?? text, "down"];
    });
    return { leader: child.pid, killed, exited, closed: new Promise((resolve) => child.on("close", resolve)) };
  }
}
