/** What the code did during a search, which decides whether a search without a violation is a pass and what it assumes. */

import { errorText, mergedParts, type WrittenPart } from "../../base/support/index.ts";
import type { ExploreOutcome, Omission, Remark } from "../outcome/outcome.ts";
import { type Assumption, asAdvice, asNote, asStandard } from "../outcome/remarks.ts";
import { standardAssumptions } from "../outcome/standard-assumptions.ts";
import { type Failure, headlineOf, messageOf, sourceOf } from "../outcome/violations.ts";
import { atSite, type CallSite, errorSite, type HttpHosts } from "../runtime/index.ts";
import { acceptable, type Settings } from "../scenario/options.ts";
import type { UserCode } from "../scenario/user-code.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { maxSpins } from "../system/event-loop.ts";
import { idleRounds } from "../system/idle-timers.ts";
import { maxHeldTimers } from "../system/pauses.ts";
import type { Stall } from "../system/stalls.ts";
import { type Counts, formatCount, type Inconclusive } from "./findings.ts";
import { type OmissionSite, omissionsOf } from "./omissions.ts";
import { timerParts } from "./own-parts.ts";
import { timerOmissions, uncomparedEffects } from "./uncompared-effects.ts";

const shortList = (names: readonly string[]): string =>
  names.length > 6 ? `${names.slice(0, 4).join(", ")} and ${names.length - 4} other packages` : names.join(", ");

const overlapAssumptions = {
  commits: standardAssumptions.commits,
  rows: standardAssumptions.rows,
  none: 'a request and its commit ran as one step, which PostgreSQL does not guarantee; remove `overlap: "none"` to find races within a statement',
} as const;

const entryPointAdvice = "if a server starts only as the entry point, use `load(path, { main: true })`";

const fixedRandom = "one sequence of Math.random";

/** Random runs use one system after the other, and only this summary of them is kept. */
export class ActivitySummary {
  nodeStates = 0;
  timers: readonly WrittenPart[] = [];
  readonly #settings: Settings;
  readonly #hosts: HttpHosts;
  readonly #made = new Set<string>();
  readonly #merged = new Set<string>();
  readonly #reordered = new Set<string>();
  readonly #mergedServers = new Set<string>();
  readonly #idle = new Set<string>();
  readonly #spinning = new Set<string>();
  readonly #drawing = new Set<string>();
  #hasOwnDraw = false;
  #hasStoreDrawn = false;
  readonly #suspectErrors = new Map<string, unknown>();
  readonly #caughtAssertions = new Map<string, unknown>();
  /** For each function that has run, whether it has never read anything. */
  readonly #isBlind = new Map<string, boolean>();
  readonly #drawingServers = new Set<string>();
  readonly #outlasted = new Map<string, string>();
  readonly #awaitedHosts = new Set<string>();
  readonly #uncounted: OmissionSite[] = [];
  readonly #silentReceivers = new Set<string>();
  #overtakenNode: string | undefined;
  readonly #shortBodies = new Map<string, CallSite | undefined>();
  readonly #statuses = new Set<number>();
  readonly #bodyErrors = new Set<string | undefined>();
  readonly #usedStores = new Set<string>();
  #hasRequestReachedStore = false;
  #hasFailedRequest = false;
  #hasSeenResult = false;
  #hasReadClock = false;
  #hasLimitedStarts = false;
  #hasFoldedPolls = false;
  #hasSkippedPolls = false;
  #hasSkippedFaults = false;
  #leaseStore: string | undefined;
  #unfinished: Failure | undefined;
  #stall: Stall | undefined;
  #cutDelay = Number.POSITIVE_INFINITY;

  constructor(settings: Settings, hosts: HttpHosts) {
    this.#settings = settings;
    this.#hosts = hosts;
  }

  add({ system, observers, polling, unrefSkips, unfinished, stalls, hasBoundedWaits }: CheckedSystem): void {
    if (hasBoundedWaits) this.#overtakenNode ??= system.facts.overtakenNode;
    this.#hasFoldedPolls ||= polling.hasFolded;
    this.#hasSkippedPolls ||= polling.hasSkipped;
    this.#hasSkippedFaults ||= unrefSkips.hasOmittedFaults;
    this.#unfinished ??= unfinished;
    if (this.#stall?.hasCalls !== false) this.#stall = stalls.cut ?? this.#stall;
    this.#leaseStore ??= system.deadlines.limitedStore;
    this.#hasLimitedStarts ||= system.pauses.hasLimitedStarts;
    this.#hasReadClock ||= system.facts.hasStoreReadClock;
    this.#hasStoreDrawn ||= system.facts.hasStoreDrawn;
    for (const [kind, isMade] of Object.entries(system.facts.made)) if (isMade) this.#made.add(kind);
    for (const [method, error] of system.facts.suspectErrors) this.#suspectErrors.set(method, error);
    for (const [owner, error] of system.facts.caughtAssertions) this.#caughtAssertions.set(owner, error);
    for (const { name, table, hasDrawn, hasOwnDraw, hasReadClock, hasSpun } of system.nodes) {
      this.nodeStates += table.statistics.states;
      this.#hasReadClock ||= hasReadClock;
      if (table.statistics.mergedStates > 0) this.#merged.add(name);
      if (table.statistics.mergedOrders > 0) this.#reordered.add(name);
      if (hasSpun) this.#spinning.add(name);
      if (hasDrawn) this.#drawing.add(name);
      this.#hasOwnDraw ||= hasOwnDraw;
    }
    for (const server of system.servers) if (server?.isExact === false) this.#mergedServers.add(server.name);
    for (const server of system.servers) if (server?.hasUsedRandom) this.#drawingServers.add(server.name);
    const idle = system.scheduling?.idleTimers;
    for (const name of idle?.assumed ?? []) this.#idle.add(name);
    for (const [store, node] of system.outages.outlasted) this.#outlasted.set(store, node);
    for (const index of system.http.limited) this.#awaitedHosts.add(system.names[index]!);
    for (const [kind, { owner, name }] of system.effects?.uncounted ?? [])
      this.#uncounted.push({ kind, owner, subject: name });
    this.#uncounted.push(...timerOmissions(system));
    this.timers = mergedParts([...this.timers, ...timerParts(system, this.#settings)]);
    for (const name of system.effects?.silentReceivers ?? []) this.#silentReceivers.add(name);
    for (const [url, site] of system.http.shortBodies) this.#shortBodies.set(url, site);
    for (const status of system.traffic.statuses) this.#statuses.add(status);
    for (const name of system.traffic.usedStores) this.#usedStores.add(name);
    this.#hasRequestReachedStore ||= system.traffic.hasRequestReachedStore;
    if (!this.#hasRequestReachedStore) for (const error of system.traffic.bodyErrors) this.#bodyErrors.add(error);
    this.#hasFailedRequest ||= system.traffic.hasFailedRequest;
    this.#cutDelay = Math.min(this.#cutDelay, system.clock.cutDelay);
    for (const { name, hasRun, isBlind, hasSeenResult } of observers) {
      if (hasRun) this.#isBlind.set(name, isBlind && this.#isBlind.get(name) !== false);
      this.#hasSeenResult ||= hasSeenResult;
    }
  }

  /** The fields of an outcome that show what the requests have reached. An empty list is left out. */
  traffic({ servers }: UserCode): Pick<ExploreOutcome, "statuses" | "unusedServers"> {
    const unusedServers = [...servers.keys()].filter((name) => !this.#usedStores.has(name));
    return {
      ...(this.#statuses.size > 0 && { statuses: [...this.#statuses].sort() }),
      ...(this.nodeStates > 0 && unusedServers.length > 0 && { unusedServers }),
    };
  }

  /** Set if every HTTP request was rejected before it reached a store. A redirect, as to a login page, counts too. */
  #rejection(): Inconclusive | undefined {
    const statuses = [...this.#statuses].sort();
    if (this.#hasRequestReachedStore) return undefined;
    if (statuses.length === 0 && this.#hasFailedRequest)
      return {
        cause: "allRejected",
        reason: "every request failed without a response before it reached a store",
        advice: "check that the server listens on the port of the requests",
      };
    if (statuses.length === 0 || this.#bodyErrors.has(undefined)) return undefined;
    const refusals = statuses.filter((status) => status >= 300).join(" or ");
    const forms = [
      ...(refusals ? [`status ${refusals}`] : []),
      ...Array.from(this.#bodyErrors, (one) => `a ${one} error`),
    ];
    return {
      cause: "allRejected",
      reason: `every request was rejected before it reached a store, with ${forms.join(" or ")}`,
      advice:
        "check the path, body and credentials of the requests, and that the server accepts its node's name as the host",
    };
  }

  /** Set if `http` got the requests for a node. That is a mistake unless the node only shares its name with a host. */
  #absence(): Inconclusive | undefined {
    const nodes = this.#hosts.absentServers;
    if (nodes.length === 0) return undefined;
    return {
      cause: "neverListened",
      reason: `\`http\` got the requests for ${nodes.join(", ")}, which never listened`,
      advice: `${entryPointAdvice}; if the requests are meant for \`http\`, rename the node`,
    };
  }

  #invalidUrl(): Inconclusive | undefined {
    const reason = this.#hosts.invalidUrl;
    const advice = "no request is sent to it; if it comes from an environment variable, set that in the option `env`";
    return reason === undefined ? undefined : { cause: "invalidUrl", reason, advice };
  }

  #possibleDeadlock(): Inconclusive | undefined {
    if (!this.#stall) return undefined;
    return {
      cause: "unfinishedRun",
      reason: `a run that \`until\` has cut may be a deadlock: ${headlineOf(this.#stall.failure.message)}`,
      advice: "if a later timer ends that wait, raise `until`; if it is meant to last, let the node return without it",
    };
  }

  /** Why a search that found no violation has not decided anything. */
  vacuity({ ends }: Counts): Inconclusive | undefined {
    const { atEnd, until, faults, staging } = this.#settings;
    if (!this.#made.has("arrive") && !this.#made.has("timer") && !this.#hasSeenResult)
      return {
        cause: "nothingHappened",
        reason: "nothing happened: no call arrived and no timer fired, so there was no order to explore",
        advice: "let a node call the stores or nodes that it receives as its argument, as in `({ db }) => run(db)`",
      };
    if (atEnd && ends === 0)
      return {
        cause: "noEnd",
        reason: "no run came to an end, so `atEnd` was never checked",
        advice:
          until === Number.POSITIVE_INFINITY
            ? "let the nodes finish their work, or check with `always`, or with `until` and `atUntil`"
            : "check with `atUntil` what must be true by the time `until`, raise `until`, or let the code clear its timers",
      };
    if (this.#unfinished)
      return {
        cause: "unfinishedRun",
        reason: `\`atEnd\` is not true in a run that \`until\` has cut (${this.#unfinished.message.split("\n")[0]})`,
        advice: `if it must be true by then, rename it to \`atUntil\` to see that run; otherwise raise \`until\`${faults.pause ? ", and set a lower `maxPause`" : ""}`,
      };
    // A serial run only provides outcomes. The search of its pair decides whether the requests get anywhere.
    const isSerial = staging?.isSerial;
    if (this.#stall && !(isSerial && this.#stall.hasCalls)) return this.#possibleDeadlock();
    const [blind] = [...this.#isBlind].find(([, isBlind]) => isBlind) ?? [];
    if (blind === undefined) return isSerial ? undefined : (this.#invalidUrl() ?? this.#absence() ?? this.#rejection());
    return {
      cause: "checkReadsNothing",
      reason: `\`${blind}\` never read a store or a node from its argument, so it has seen none of the explored states`,
      advice:
        "the search works on copies, and runs the code many times; read them from the argument, as in `({ db }) => …`",
    };
  }

  omissions(code: UserCode): Omission[] {
    const { runtime, servers, doubts } = code;
    const sites = [
      ...this.#uncounted,
      ...uncomparedEffects(code, this.#settings, this.#usedStores, this.#silentReceivers),
    ];
    for (const [kind, subject] of doubts) sites.push({ kind, owner: "the nodes", subject });
    for (const { who, signal, site } of runtime.signalListeners.values())
      if (site.isInPackage) sites.push({ kind: "signal", owner: who, subject: signal, ...sourceOf(site) });
    for (const { node, site } of runtime.clockTests.repeated.values())
      sites.push({ kind: "clockInStep", owner: node, subject: node, ...sourceOf(site) });
    const { node, site } = runtime.sharedImport ?? {};
    if (node && site) sites.push({ kind: "importInStep", owner: node, subject: "import()", ...sourceOf(site) });
    const addon = runtime.addons.assumed;
    if (addon) sites.push({ kind: "addon", owner: addon.who, subject: addon.name, ...sourceOf(addon.site) });
    for (const [owner, { omissions }] of servers)
      for (const [kind, subject] of omissions) sites.push({ kind, owner, subject });
    if (this.#overtakenNode) sites.push({ kind: "slowWait", owner: this.#overtakenNode, subject: this.#overtakenNode });
    if (this.#leaseStore) sites.push({ kind: "longLease", owner: this.#leaseStore, subject: this.#leaseStore });
    for (const [owner, subject] of this.#outlasted) sites.push({ kind: "longOutage", owner, subject });
    for (const host of this.#awaitedHosts) sites.push({ kind: "downtime", owner: host, subject: host });
    // A retry case of `operations` fails only the requests of the test's own client.
    for (const [url, site] of this.#settings.staging?.isRetry ? [] : this.#shortBodies)
      if (this.#hosts.readUrls.has(url)) sites.push({ kind: "shortBody", owner: url, subject: url, ...sourceOf(site) });
    return omissionsOf(sites, this.#settings);
  }

  assumptions(code: UserCode): Assumption[] {
    const { runtime, modules } = code;
    const { unusedServers = [] } = this.traffic(code);
    const isUsed = (name: string) => !unusedServers.includes(name);
    const servers = [...code.servers].filter(([name]) => isUsed(name));
    const { random, seeds, replay } = this.#settings;
    const assumptions: Assumption[] = [];
    for (const [overlap, text] of Object.entries(overlapAssumptions)) {
      const names = servers.flatMap(([name, { server }]) =>
        server.kind === "postgres" && server.overlap === overlap ? name : [],
      );
      const sentence = `in ${names.join(", ")}, ${text}`;
      if (names.length > 0) assumptions.push(overlap === "none" ? sentence : asStandard(sentence));
    }
    // The line names the unused servers too, so that all cases of `operations` have the same one.
    const merged = [...this.#mergedServers];
    if (merged.some(isUsed))
      assumptions.push(asStandard(`states of ${merged.join(", ")} were merged: ${standardAssumptions.mergedServers}`));
    const redis = servers.flatMap(([name, { server }]) => (server.kind === "redis" ? name : []));
    if (redis.length > 0) assumptions.push(asStandard(`in ${redis.join(", ")}, ${standardAssumptions.redisReplies}`));
    if (this.#drawingServers.size > 0 && seeds === undefined && replay === undefined)
      assumptions.push(
        `random values in ${[...this.#drawingServers].join(", ")} follow one fixed sequence; \`seeds\` tries others`,
      );
    if (this.#idle.size > 0)
      assumptions.push(
        `runs end without waiting for the timers of packages in ${[...this.#idle].join(", ")}, which found no work in ${idleRounds} polling cycles; to test later work, such as an hourly job, set \`until\` beyond it`,
      );
    if (this.#hasFoldedPolls)
      assumptions.push(
        "faults and delays were tried only in the first and the last of a series of idle polls, and not in the 17th of 100, for example; of several crashes that leave the same data, only one was tried, whatever their times; `reduce: false` tries them all",
      );
    if (this.#hasSkippedPolls)
      assumptions.push(
        "in a long wait, the code polled only about once a minute, which can miss a job that is visible for a few seconds, or code that gives up after 1,000 polls; `reduce: false` runs every poll",
      );
    if (this.#hasSkippedFaults)
      assumptions.push(
        "a fault late in a run was tried without the idle polling cycles of unref'ed timers before it, which can miss code that counts them, such as a heartbeat that numbers its beats; `reduce: false` runs them all",
      );
    if (this.#merged.size > 0)
      assumptions.push(
        `idle states of ${[...this.#merged].join(", ")} were merged (\`mergeIdle\`), which ignores any state that cannot be reached from a node's timers or from the object that it returns; keep all of its state in that object`,
      );
    if (this.#drawing.size > 0 && seeds === undefined && replay === undefined)
      assumptions.push(
        random
          ? `Math.random returns only ${random.join(", ")}`
          : `Math.random returns one fixed sequence in ${[...this.#drawing].join(", ")}; \`random: [0, 0.999]\` tries both extremes`,
      );
    if (this.#reordered.size > 0)
      assumptions.push(
        `orders of independent requests in ${[...this.#reordered].join(", ")} were merged, which can miss a race on state that Lockstep cannot see, such as that of a native object; \`reduce: false\` explores every order`,
      );
    if (modules?.packages.names.length)
      assumptions.push(
        `the nodes share one copy of ${shortList(modules.packages.names)}, in which no change of state was seen; \`reduce: false\` gives each its own`,
      );
    if (Number.isFinite(this.#cutDelay))
      assumptions.push(
        `the timers keep firing, so a slow call ends within ${formatCount(this.#cutDelay)} ms; to test a slower one, such as one that outlasts a longer timeout, set \`until\``,
      );
    if (this.#hasLimitedStarts)
      assumptions.push(
        `before a pause, the start of a node waits for at most ${maxHeldTimers} timers, which misses a race if the holder of a lease waits for more timers before it pauses, and its rival starts only then`,
      );
    if (this.#spinning.size > 0)
      assumptions.push(
        `a call is answered once ${[...this.#spinning].join(", ")} has yielded ${maxSpins} times in a row, as in a loop that awaits \`setImmediate\`; only the fault \`late\` tries slower answers`,
      );
    if (runtime.outerScopes.some(({ reachable }) => reachable.isPartial))
      assumptions.push(
        "the nodes reach too many functions to inspect, so the search can miss shared state in the rest, or a saved reference to the real `Date.now` or `Math.random`",
      );
    return assumptions;
  }

  remarks({ verdict, mode }: Pick<ExploreOutcome, "verdict" | "mode">, { runtime }: UserCode): Remark[] {
    const { faults, stalls } = this.#settings;
    const remarks = Array.from(this.#suspectErrors, ([method, error]) =>
      acceptable(`errors of ${method}`, `${method} throws ${errorText(messageOf(error))}`, this.#settings),
    );
    // These may explain a failure.
    for (const miss of verdict === "inconclusive" ? [] : [this.#absence(), this.#invalidUrl()])
      if (miss) remarks.push(asNote(`${miss.reason}; ${miss.advice}`));
    const closed = verdict === "holds" ? [] : this.#hosts.closedNodes;
    if (closed.length > 0)
      remarks.push(asNote(`a request was refused by ${closed.join(", ")}, which never listened; ${entryPointAdvice}`));
    for (const [owner, error] of verdict === "holds" ? this.#caughtAssertions : []) {
      const thrown = `${owner} throws ${errorText(messageOf(error))}${atSite(errorSite(error))}`;
      const message = `${thrown}, which only reaches the caller; if it must fail the search, use \`node:assert\` or \`expect\``;
      remarks.push(acceptable(`errors of ${owner}`, message, this.#settings));
    }
    if (verdict !== "holds" || mode === "random" || mode === "replay") return remarks;
    if (runtime.integerDraws.isOwn) {
      const message =
        "your code calls crypto.randomInt, whose other results were not tried; if they matter, pass in a function that uses Math.random, and list some in `random`";
      remarks.push(acceptable("one sequence of crypto.randomInt", message, this.#settings));
    }
    if (this.#hasOwnDraw && !this.#settings.random && !this.#settings.accept.includes(fixedRandom)) {
      const message =
        "your code calls Math.random, whose other results were not tried; list some, as in `random: [0, 0.999]`";
      remarks.push(acceptable(fixedRandom, message, this.#settings));
    } else if (this.#hasStoreDrawn) {
      const message =
        "a store calls Math.random, where `random` cannot choose, so other results were not tried; draw the value in the node";
      remarks.push(acceptable(fixedRandom, message, this.#settings));
    }
    for (const [fault, why] of [
      ["crash", "no node has work in progress"],
      ["fail", "no node makes a call"],
      ["late", "no timer runs while other work is pending"],
      ["outage", "no node connects to a `postgres` or `redis` store"],
      ["pause", "no node has work in progress"],
    ] as const)
      if (faults[fault] && !this.#made.has(fault))
        remarks.push(asAdvice(`\`faults.${fault}\` had no effect, because ${why}`, "fault"));
    if (faults.late > 0 && !this.#made.has("late") && stalls.length === 0 && this.#hasReadClock)
      remarks.push(asNote("the code reads the clock, which moves only to timers; `stalls: [1000]` lets it jump"));
    return remarks;
  }
}
