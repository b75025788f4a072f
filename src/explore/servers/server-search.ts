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

/**
 * What requests have shown to be necessary. A search that adds to it starts again, which is a start of the application, so
 * the searches of a case of `operations` pass it on.
 */
export interface ServerNeeds {
  /** The counters that a request has shown. */
  tracked: NonNullable<ServerRequest["tracked"]>;
  /** The start times at which a client's clock would be behind the times that `setup` has stored. */
  readonly earlyStarts: number[];
  /** What has made merging unsafe. */
  unmergeable?: string;
}

export class ServerSearch {
  readonly name: string;
  readonly server: Server;
  readonly route: Route;
  /** Whether no states are merged. A search that finds merging unsafe sets it, and starts again. */
  isExact: boolean;
  readonly needs: ServerNeeds;
  /** The first statement that has touched each kind of omission. */
  readonly omissions = new Map<ServerOmission, string>();
  /** The keys that a request has incremented or decremented. */
  readonly counterKeys = new Set<string>();
  /** See `ServerRequest`. It may change only together with the start time. */
  hasCoarseClock = false;
  /** Whether 1 ms passes after each request that stores or returns a timestamp. It changes only between attempts. */
  takesTime = false;
  /** What the clock shows at the virtual time 0. */
  startTime = Number.NaN;
  /** See `ServerRequest`. It is set before the first step. */
  listsPublished = false;
  /** See `ServerRequest`. It is set before the first step. */
  hasWholeScans = false;
  /** See `ServerRequest`. It is set before the first step. */
  allowsInexactSettings = false;
  #start: { readonly greeting: string; readonly exact: StateFacts; readonly merged: StateFacts } | undefined;
  /** By state and request. A step that draws random values is also kept by seed. */
  readonly #steps = new Map<string, ServerStep>();
  /** The steps that have failed. A second try might hide nondeterminism. */
  readonly #problems = new Map<string, unknown>();
  readonly #requestIds = new Map<string, number>();
  #isIntact = true;
  #lastView: readonly [number, readonly Entry[]] | undefined;

  /** `needs` has an item for each store that an earlier search has used, and gets one for this store. */
  constructor(name: string, store: object, server: Server, isExact: boolean, needs = new Map<string, ServerNeeds>()) {
    this.name = name;
    this.server = server;
    this.needs = cached(needs, name, (): ServerNeeds => ({ tracked: [], earlyStarts: [] }));
    this.isExact = isExact || server.isExact || this.needs.unmergeable !== undefined;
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
          tracked: this.needs.tracked,
          hasCoarseClock: this.hasCoarseClock,
          listsPublished: this.listsPublished,
          hasWholeScans: this.hasWholeScans,
          allowsInexactSettings: this.allowsInexactSettings,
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
    const { needs } = this;
    const untracked = counters.filter((counter) => !needs.tracked.includes(counter));
    if (setupTimes?.includes(this.startTime)) needs.earlyStarts.push(this.startTime);
    else if (untracked.length === 0) return;
    needs.tracked = [...needs.tracked, ...untracked];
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
    this.needs.unmergeable = problem.message;
    throw new Restart();
  };
}
