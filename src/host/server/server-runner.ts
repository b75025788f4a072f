/** Makes a system of `{ ...server(command), actions }`: starts the servers of each run, and handles the model's faults. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { isError, truncate } from "../../base/support/index.ts";
import type { NodeContext, ServerPlan, System } from "../../conformance/protocol/definition/index.ts";
import {
  defaultTimeout,
  type FilePoint,
  type Hold,
  isProcessFault,
  type OperationCounts,
  type OwnedServer,
  qualifiedName,
  SetupError,
  shortestName,
} from "../../conformance/system/index.ts";
import type { Action, Model } from "../../language/ir/index.ts";
import { ServerError } from "./command.ts";
import { Home } from "./home.ts";
import { type ServerContext, ServerProcess } from "./server-process.ts";
import { now, sleep } from "./sleep.ts";

/** The function of a server for each fault of a process, by the name of its action. */
const faultHandlers = { crash: "kill", restart: "restart", pause: "pause", resume: "resume" } as const;

/** After a fault, a running call gets this long to read a reply that was already on its way. */
const replyMilliseconds = 250;
const exitMilliseconds = 100;
const [maxOutputLines, maxLineLength] = [20, 300];
/** A start must fail before the time limit of its call does, so that it can say why. */
const shareOfTimeout = 0.9;

const connectionErrors = ["ECONNREFUSED", "ECONNRESET", "EPIPE", "UND_ERR_SOCKET", "TimeoutError"];
const isConnectionError = (error: unknown, depth = 0): boolean =>
  isError(error) &&
  ([error.name, (error as NodeJS.ErrnoException).code!].some((one) => connectionErrors.includes(one)) ||
    (depth < 5 && isConnectionError(error.cause, depth + 1)));

/** A call that a fault has broken or blocked. */
class BrokenCall extends Error {
  override readonly name = "BrokenCall";
}

export class ServerRunner implements OwnedServer {
  /** The given options, with the functions that the server supplies. */
  readonly system: System;
  readonly faults: ReadonlySet<Action>;
  readonly #plan: ServerPlan;
  readonly #dist: string;
  readonly #patience: number;
  readonly #modelsFaults: boolean;
  #home: Home | undefined;
  #servers: readonly ServerProcess[] = [];
  /** Holds the folders of the current servers. */
  #folder: string | undefined;
  #folders = 0;
  #startup = { writes: 0, milliseconds: 0 };
  /** The last lines of output. The last line of each server may be incomplete. */
  #lines: readonly { readonly server: string; readonly text: string; readonly isComplete: boolean }[] = [];
  /** Whether a fault has struck the current servers, so that a client may have stale connections. */
  #hasFault = false;

  /** Throws `SetupError`. Nothing runs before the first run, and the caller must then call `end`. */
  constructor(given: System, plan: ServerPlan, model: Model, packageFolder: string) {
    this.#plan = plan;
    this.#dist = join(packageFolder, "dist");
    this.#patience = shareOfTimeout * (given.timeout ?? defaultTimeout);
    this.#modelsFaults = model.actions.some(isProcessFault);
    const isUnhandled = (one: Action): boolean => !given.actions[one.name] && !given.actions[qualifiedName(one)];
    const faults = model.actions.filter((one) => isProcessFault(one) && isUnhandled(one));
    validateMembers(faults, plan);
    this.faults = new Set(faults);
    const handlers = faults.map((action) => [
      shortestName(action, model.actions),
      (_: unknown, { self = action.process!.members[0] }) =>
        this.#serversOf(self)[0]![faultHandlers[action.name as keyof typeof faultHandlers]](),
    ]);
    const supplied: Partial<System> = {
      start: (parameters, emit) => this.#start(parameters, emit),
      actions: { ...given.actions, ...Object.fromEntries(handlers) },
      stop: (instance) =>
        Promise.resolve()
          .then(() => given.stop?.(instance))
          .finally(() => this.#stop()),
      unknown: (error) =>
        error instanceof BrokenCall ||
        (this.#hasFault && isConnectionError(error)) ||
        (!(error instanceof ServerError) && (given.unknown?.(error) ?? false)),
    };
    this.system = Object.create(given, Object.getOwnPropertyDescriptors(supplied));
  }

  get startup(): OwnedServer["startup"] {
    return { ...this.#startup, ...(this.#home!.operations.isEmpty && { writes: undefined }) };
  }

  get exit(): string | undefined {
    return this.#servers.find(({ exit }) => exit)?.exit;
  }

  get output(): readonly string[] {
    const prefixOf = (server: string): string => (this.#plan.members ? `${server}: ` : "");
    return this.#lines.map(({ server, text }) => prefixOf(server) + stripVTControlCharacters(text).trimEnd());
  }

  async awaitExit(): Promise<void> {
    for (const end = now() + exitMilliseconds; !this.exit && now() < end; ) await sleep(5);
  }

  async outcomeOf(self: string | undefined, call: Promise<unknown>): Promise<unknown> {
    const servers = this.#serversOf(self);
    let fault = servers.every(({ state, exit }) => state !== "up" && !exit) ? "not ready" : undefined;
    let onFault!: (word: string) => void;
    const blocked = new Promise<void>((resolve) => {
      onFault = (word) => {
        fault = word;
        // Otherwise this is an action that restarts the server itself.
        if (this.#modelsFaults) resolve(sleep(replyMilliseconds, call));
      };
    });
    for (const { events } of servers) events.on("fault", onFault);
    // A call may start just after the fault. It may then wait for a restart, but not for a server that stays away.
    const isAway = (): boolean => servers.every(({ state }) => state === "paused" || state === "down");
    if (fault) sleep(replyMilliseconds, call).then(() => isAway() && onFault("not ready"), Object);
    try {
      return await Promise.race([call, blocked.then(() => Promise.reject(new BrokenCall(`the server was ${fault}`)))]);
    } catch (error) {
      if (error instanceof BrokenCall) this.#home?.abandonPorts();
      if (!fault || error instanceof BrokenCall || error instanceof ServerError) throw error;
      throw new BrokenCall(`the server was ${fault}`);
    } finally {
      for (const { events } of servers) events.off("fault", onFault);
    }
  }

  countOperations(self: string | undefined): () => OperationCounts {
    return this.#home!.operations.count(this.#namesOf(self));
  }

  hold(self: string | undefined, point: FilePoint): Hold {
    return this.#home!.operations.hold(this.#namesOf(self), point);
  }

  killDuringStart(self: string | undefined, moment: FilePoint | number): Promise<string> {
    return this.#serversOf(self)[0]!.killDuringStart(moment);
  }

  /** Ends a shared server, and removes all folders. */
  async end(): Promise<void> {
    const home = this.#home;
    this.#home = undefined;
    for (const server of this.#servers) server.retire();
    await home?.close();
  }

  #serversOf(self: string | undefined): readonly ServerProcess[] {
    const own = this.#servers.filter(({ name }) => name === self);
    return own[0] ? own : this.#servers;
  }

  #namesOf(self: string | undefined): readonly string[] {
    return this.#serversOf(self).map(({ name }) => name);
  }

  async #start(parameters: NodeContext["parameters"], emit: unknown): Promise<unknown> {
    const { shared, setup } = this.#plan;
    this.#lines = [];
    if (!shared || !this.#folder || this.exit) await this.#create(parameters);
    for (const server of this.#servers) server.resume();
    await Promise.all(this.#servers.map((server) => server.state === "up" || server.restart()));
    return setup ? setup(this.#servers[0]!, parameters, emit) : this.#servers[0];
  }

  async #create(parameters: NodeContext["parameters"]): Promise<void> {
    await this.#discard();
    this.#home ??= new Home(this.#dist);
    const [plan, home] = [this.#plan, this.#home];
    const names = plan.members ?? ["server"];
    const ports = await home.ports(2 * names.length);
    const members: Record<string, ServerProcess> = {};
    const folder = join(home.folder, String(++this.#folders));
    const context = {
      plan,
      parameters,
      home,
      members,
      patience: this.#patience,
      print: this.#print,
      onStart: this.#onStart,
    };
    for (const [at, name] of names.entries())
      members[name] = new ServerProcess(name, folder, ports.slice(2 * at), context);
    [this.#servers, this.#folder, this.#hasFault] = [Object.values(members), folder, false];
    for (const { events } of this.#servers) events.on("fault", () => (this.#hasFault = true));
  }

  /** A shared server is kept, unless it may be damaged. One that the model has crashed is restarted by the next run. */
  async #stop(): Promise<void> {
    if (!this.#plan.shared || this.exit || this.#servers.some(({ state }) => state === "starting"))
      await this.#discard();
  }

  async #discard(): Promise<void> {
    const folder = this.#folder;
    this.#folder = undefined;
    const killed = this.#servers.map((server) => server.kill());
    for (const server of this.#servers) server.retire();
    await Promise.all(killed);
    if (folder) await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  }

  readonly #onStart: ServerContext["onStart"] = (writes, milliseconds = this.#startup.milliseconds) => {
    this.#startup = { writes: Math.max(writes, this.#startup.writes), milliseconds };
  };

  readonly #print = (server: string, output: string): void => {
    for (const piece of output.match(/[^\n]*\n|[^\n]+/g) ?? []) {
      const open = this.#lines.find((line) => line.server === server && !line.isComplete);
      // The mask for secrets recognizes one that is cut short only by the ellipsis.
      const text = truncate(`${open?.text ?? ""}${piece}`, maxLineLength);
      const line = text.trim() === "" ? [] : [{ server, text, isComplete: piece.endsWith("\n") }];
      this.#lines = [...this.#lines.filter((one) => one !== open), ...line].slice(-maxOutputLines);
    }
  };
}

/** Each process that a fault can strike needs a server of its own. */
function validateMembers(faults: readonly Action[], { members }: ServerPlan): void {
  const struck = [...new Set(faults.flatMap(({ process }) => process!.members))];
  if (members ? struck.every((name) => members.includes(name)) : struck.length < 2) return;
  throw new SetupError(
    `the model's faults strike ${struck.join(", ")}, but \`server\` starts ${members ? members.join(", ") : "one process"}`,
    `write \`members: ${JSON.stringify(struck)}\`, or limit the faults to the processes that are servers`,
    faults[0]!.span,
  );
}
