/** One search's use of a server. It remembers every step that the server has taken, across attempts and random runs. */
import { isSafeNumber, parse } from "lossless-json";
import { cached } from "../../base/support/index.ts";
import {
  defaultPorts,
  type Entry,
  type Server,
  ServerError,
  type ServerOmission,
  type ServerRequest,
  type ServerStep,
  type StateFacts,
  UnmergeableError,
  wireProtocols,
} from "../databases/index.ts";
import { attempt, Restart, type Route, userRealm } from "../runtime/index.ts";
import { UnexplorableError } from "../stores/index.ts";

/** An integer that a number cannot hold becomes a string, as in the drivers. */
function dataOf(json: string): unknown {
  const parseNumber = (text: string) => (isSafeNumber(text, { approx: true }) ? Number(text) : text);
  const options = { parseNumber, onDuplicateKey: ({ newValue }: { newValue: unknown }) => newValue };
  return userRealm().JSON.parse(/\d{16}/.test(json) ? JSON.stringify(parse(json, null, options)) : json);
}

export class ServerSearch {
  readonly name: string;
  readonly server: Server;
  readonly route: Route;
  /** Whether no states are merged. A search that finds merging unsafe sets it, and starts again. */
  isExact: boolean;
  /** What has made merging unsafe. */
  unmergeable: string | undefined;
  /** The first statement that has touched each kind of omission. */
  readonly omissions = new Map<ServerOmission, string>();
  /** The keys that a request has incremented or decremented. */
  readonly counterKeys = new Set<string>();
  /** The counters that a request has shown. A search that adds one starts again. */
  tracked: NonNullable<ServerRequest["tracked"]> = [];
  /** See `ServerRequest`. It may change only together with the start time. */
  hasCoarseClock = false;
  /** Whether 1 ms passes after each request that stores or returns a timestamp. It changes only between attempts. */
  takesTime = false;
  /** The start times at which a client's clock would be behind the times that `setup` has stored. */
  readonly earlyStarts = new Set<number>();
  /** What the clock shows at the virtual time 0. */
  startTime = Number.NaN;
  /** See `ServerRequest`. It is set before the first step. */
  listsPublished = false;
  #start: { readonly greeting: string; readonly exact: StateFacts; readonly merged: StateFacts } | undefined;
  /** By state and request. A step that draws random values is also kept by seed. */
  readonly #steps = new Map<string, ServerStep>();
  /** The steps that have failed. A second try might hide nondeterminism. */
  readonly #problems = new Map<string, unknown>();
  readonly #requestIds = new Map<string, number>();
  #isIntact = true;
  #lastView: readonly [number, readonly Entry[]] | undefined;

  constructor(name: string, store: object, server: Server, isExact: boolean) {
    this.name = name;
    this.server = server;
    this.isExact = isExact || server.isExact;
    this.route = {
      target: name,
      store,
      defaultPort: Number(defaultPorts[server.kind]),
      createFramer: () => wireProtocols[server.kind].createFramer(this.#start!.greeting, this.#note),
    };
  }

  /** The number of requests that the server has run, without replays. */
  get stepCount(): number {
    return this.#steps.size;
  }

  async begin(startTime: number): Promise<void> {
    if (startTime === this.startTime) return;
    this.startTime = startTime;
    this.#steps.clear();
    this.#problems.clear();
    this.#lastView = undefined;
    this.#start = await this.server.thread.call("begin", this.server.port, startTime).catch(this.#fail);
  }

  /** The verdict already says why a server has failed. */
  async end(): Promise<void> {
    await this.server.thread.call("end", this.server.port, this.#isIntact).catch((problem: unknown) => {
      if (!(problem instanceof ServerError)) throw problem;
    });
  }

  initial(isExact: boolean): StateFacts {
    return this.#start![isExact ? "exact" : "merged"];
  }

  step(state: StateFacts, request: ServerRequest): ServerStep {
    const { kind, session, settings, bytes, now, seed } = request;
    const content = cached(this.#requestIds, `${settings.length} ${settings}${bytes}`, () => this.#requestIds.size);
    const key = `${state.id} ${kind} ${session} ${content} ${now}`;
    const known = this.#steps.get(key) ?? this.#steps.get(`${key} ${seed}`);
    if (known) return known;
    if (this.#problems.has(key)) throw this.#problems.get(key);
    const asked = attempt(() =>
      this.#ask(({ thread, port }) =>
        thread.callSync("step", port, state.id, {
          ...request,
          tracked: this.tracked,
          hasCoarseClock: this.hasCoarseClock,
          listsPublished: this.listsPublished,
        }),
      ),
    );
    if (!asked.ok) throw cached(this.#problems, key, () => asked.error);
    const step = asked.value;
    this.#restartFor(step.reply);
    for (const omission of step.reply.omissions ?? []) this.#note(omission, bytes);
    for (const name of wireProtocols[this.server.kind].counterKeysIn?.(bytes, settings) ?? [])
      this.counterKeys.add(name);
    this.#steps.set(step.reply.usesRandom ? `${key} ${seed}` : key, step);
    return step;
  }

  /** Throws `UnexplorableError` if the server does not repeat its latest answers. */
  verify(): void {
    this.#ask(({ thread, port }) => thread.callSync("verify", port));
  }

  /** The entries of a state that have not expired at the virtual time `now`. */
  entries({ view }: StateFacts, now: number): readonly Entry[] {
    if (this.#lastView?.[0] !== view)
      this.#lastView = [view, this.#ask(({ thread, port }) => thread.callSync("entries", port, view))];
    const live = this.#lastView[1].filter(
      ({ expiresAt }) => expiresAt === undefined || expiresAt > this.startTime + now,
    );
    return [...new Map(live.map((entry) => [entry.name, entry])).values()];
  }

  /** Those entries as a new object. */
  view(state: StateFacts, now: number): object {
    return userRealm().Object.fromEntries(this.entries(state, now).map(({ name, json }) => [name, dataOf(json)]));
  }

  readonly #note = (omission: ServerOmission, bytes: string): void =>
    void cached(this.omissions, omission, () => wireProtocols[this.server.kind].describe(bytes, []).text);

  #restartFor({ counters = [], setupTimes }: ServerStep["reply"]): void {
    const untracked = counters.filter((counter) => !this.tracked.includes(counter));
    if (setupTimes?.includes(this.startTime)) this.earlyStarts.add(this.startTime);
    else if (untracked.length === 0) return;
    this.tracked = [...this.tracked, ...untracked];
    this.#steps.clear();
    throw new Restart();
  }

  #ask<Result>(call: (server: Server) => Result): Result {
    try {
      return call(this.server);
    } catch (problem) {
      return this.#fail(problem);
    }
  }

  readonly #fail = (problem: unknown): never => {
    this.#isIntact &&= problem instanceof UnmergeableError;
    if (problem instanceof ServerError)
      throw new UnexplorableError(`in the store \`${this.name}\`, ${problem.message}`);
    if (!(problem instanceof UnmergeableError)) throw problem;
    this.isExact = true;
    this.unmergeable = problem.message;
    throw new Restart();
  };
}
