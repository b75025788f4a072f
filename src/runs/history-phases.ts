/**
 * The phases of `history`: reading, preparing, searching, and explaining a violation. All run under one `Supervisor`, so
 * `--max-time` or an interrupt can cancel them at any point.
 */

import type { Diagnostic } from "../base/source/index.ts";
import { assert, Cancelled, type Environment, isStopping, Supervisor } from "../base/support/index.ts";
import { freeMemory } from "../host/free-memory.ts";
import type { Host } from "../host/host.ts";
import { MemoryGuard } from "../host/memory-guard.ts";
import { openInput } from "../host/open-input.ts";
import { type HistoryReport, moreMemoryAdvice } from "../output/report/traces/index.ts";
import {
  type Datum,
  datumOf,
  guessedFieldOf,
  HistoryCheck,
  type HistoryCheckOptions,
  type HistoryInput,
  type HistoryOptions,
  type HistoryResult,
  hasOverlapInSession,
  type InterpretedHistory,
  inferInitialValue,
  isolationLevels,
  isWeakIsolation,
  locateViolation,
  type Operation,
  prepareHistory,
  readHistory,
  withoutOptionalResults,
  withoutRealTime,
  withSessionChains,
} from "../traces/histories/index.ts";
import { graphCheckOf } from "../traces/histories/isolation/index.ts";
import { type ByteSource, InputError, parseJson, withCheckpoints } from "../traces/input/index.ts";
import { guessObject, loadObject } from "./objects.ts";

export interface HistorySettings
  extends Pick<HistoryOptions, "keyed" | "keyField" | "resultField" | "ignoreNilReads" | "order" | "isolation"> {
  readonly object?: string;
  readonly initial?: string;
  readonly ignoreField?: readonly string[];
  readonly ignoreResult?: readonly string[];
  readonly maxStates?: number;
  /** The time limit in seconds. */
  readonly maxTime?: number;
}

export interface Decision {
  /** Absent if errors or a limit prevented a result. */
  readonly explanation?: HistoryReport;
  readonly diagnostics: readonly Diagnostic[];
  /** A limit was reached before the search began. */
  readonly stopped?: { readonly reason: string; readonly isInterrupt: boolean };
}

/** The check that was run last on one interpretation, and what follows from it. */
interface Attempt {
  readonly check: HistoryCheck;
  readonly verdict: HistoryResult["verdict"];
  readonly method: "graph" | "search";
}

const reasons = {
  interrupted: "interrupted",
  time: "the time limit was reached",
  configurations: "the configuration limit was reached",
  bytes: "the memory limit was reached",
  memory: "memory ran out",
} as const;

function reasonOf(limit: keyof typeof reasons, phase?: string): string {
  const reason = phase ? `${reasons[limit]} while ${phase}` : reasons[limit];
  if (limit === "bytes") return `${reason}; check a shorter history`;
  return limit === "memory" ? `${reason}; check a shorter history, or ${moreMemoryAdvice()}` : reason;
}

/** The number of search steps between yields to the event loop. */
const stepsPerSlice = 16_384;
/** The number of operations between two measurements of the memory. */
const operationsPerMeasurement = 256;

export async function decideHistory(
  path: string,
  settings: HistorySettings,
  host: Host,
  environment: Environment,
): Promise<Decision> {
  const watch = new Supervisor(environment, settings);
  const phases = new Phases(path, settings, host, watch);
  try {
    return await phases.run();
  } catch (error) {
    if (error instanceof InputError) return { diagnostics: [error.diagnostic(path)] };
    if (!isStopping(error)) throw error;
    const reason = reasonOf(error.limit, phases.current);
    return { diagnostics: [], stopped: { reason, isInterrupt: error.limit === "interrupted" } };
  } finally {
    watch.end();
  }
}

class Phases {
  current = "reading";
  readonly #path: string;
  readonly #settings: HistorySettings;
  readonly #host: Host;
  readonly #watch: Supervisor;
  readonly #freeBytes = freeMemory();
  readonly #memory = new MemoryGuard(this.#freeBytes);
  /** What has ended a search from outside. */
  #stoppedBy: keyof typeof reasons | undefined;

  constructor(path: string, settings: HistorySettings, host: Host, watch: Supervisor) {
    this.#path = path;
    this.#settings = settings;
    this.#host = host;
    this.#watch = watch;
  }

  async run(): Promise<Decision> {
    const watch = this.#watch;
    const opened = await openInput(this.#host, this.#path, watch.poll);
    if ("diagnostic" in opened) {
      const { diagnostic, isMissing } = opened;
      return { diagnostics: [isMissing ? { ...diagnostic, rule: "missing-file" } : diagnostic] };
    }
    if ("stopped" in opened) throw new Cancelled(watch.limit ?? "time");
    try {
      return await this.#decide(withCheckpoints(opened.open, this.#memory.throwIfExceeded));
    } finally {
      opened.close();
    }
  }

  async #decide(open: ByteSource): Promise<Decision> {
    const path = this.#path;
    const settings = this.#settings;
    const host = this.#host;
    const { object, initial } = settings;
    let operations = 0;
    const options: HistoryOptions = {
      ...settings,
      checkpoint: () => {
        if (++operations % operationsPerMeasurement === 0) this.#memory.throwIfExceeded();
      },
      graphCheckOf,
      specify: (all) => (object === undefined ? guessObject(all, host) : loadObject(object, host)),
      initial: initial === undefined ? undefined : parseValue(initial),
      ignoredFields: settings.ignoreField,
      ignoredResults: settings.ignoreResult,
    };
    const file = await this.#phase("reading", () => readHistory(path, open, options));
    const input = await this.#phase("preparing", () => prepareHistory(path, open, options, file));
    const decision = await this.#decideInput(input, options);
    const isViolated = ({ explanation }: Decision) => explanation?.result.verdict === "violated";
    if (!isViolated(decision) || !input.history.operations.some((one) => guessedFieldOf(one, options))) return decision;
    const plain = await this.#phase("preparing", () => withoutOptionalResults(path, open, options, input));
    const other = plain && (await this.#decideInput(plain, options));
    return other && !isViolated(other) ? other : decision;
  }

  async #decideInput(input: HistoryInput, options: HistoryOptions): Promise<Decision> {
    const path = this.#path;
    const settings = this.#settings;
    const watch = this.#watch;
    const { about, diagnostics } = input;
    if (!about) return { diagnostics };

    const primary = await this.#check(about, options);
    const { check } = primary;
    /** The check that determines the verdict. If any interpretation of the history is undecided, so is the history. */
    let deciding = primary;
    for (const other of input.alternatives) {
      if (deciding.verdict === "unknown") break;
      const otherCheck = await this.#check(other, options);
      if (otherCheck.verdict === "unknown") deciding = otherCheck;
      else if (otherCheck.verdict !== primary.verdict)
        return { diagnostics: [other.disagreement(otherCheck.verdict === "linearizable")] };
    }
    const reportOf = (more: Partial<HistoryReport> = {}): HistoryReport => ({
      path,
      object: about.specification.name,
      events: input.history.events,
      result: more.result ?? summaryOf(deciding),
      isolation: settings.isolation,
      method: deciding.method,
      seconds: watch.seconds,
      cutAt: input.cutAt,
      input: input.input,
      warnings: input.warnings?.filter(({ accept }) => accept !== undefined),
      doubts: input.warnings?.filter(({ accept }) => accept === undefined),
      ties: input.ties,
      notes: [
        ...input.notes,
        ...(about.searchReason && deciding.method === "search"
          ? [`checked by search, because ${about.searchReason}`]
          : []),
      ],
      isInterrupted: watch.limit === "interrupted",
      ...more,
    });
    if (deciding.verdict === "linearizable") return { diagnostics, explanation: reportOf() };
    if (deciding.verdict === "unknown") {
      const limit =
        deciding.check.verdict === "violated"
          ? "no serial order was found, and only the dependency graph can check a weaker level"
          : reasonOf(watch.limit ?? deciding.check.limit ?? this.#stoppedBy ?? "time");
      return { diagnostics, explanation: reportOf({ limit }) };
    }

    // An operation that the object does not support suggests the wrong object, so an earlier violation proves nothing.
    if (input.hasInvalidOperations) return { diagnostics };
    if (primary.method === "graph" || isWeakIsolation(settings.isolation))
      return { diagnostics, explanation: reportOf() };
    const overflow = about.object?.overflow?.();
    if (overflow !== undefined)
      return { diagnostics: [...diagnostics, { rule: "history-operation", message: overflow }] };
    let explained: Partial<HistoryReport> = {};
    try {
      const result = await this.#phase("explaining", () => check.result());
      explained = { result };
      const objectFor = (some: InterpretedHistory["operations"]) =>
        about.specification.objectFor(some, options.initial, options);
      explained = {
        result: await this.#phase("explaining", () => locateViolation(result, about.operations, objectFor)),
      };
      const hint = () =>
        settings.initial === undefined ? inferInitialValue(about.operations, about.specification, options) : undefined;
      explained = { ...explained, firstValue: await this.#phase("explaining", hint) };
    } catch (error) {
      if (!isStopping(error)) throw error;
      explained = { ...explained, limit: reasonOf(error.limit) };
    }
    return { diagnostics, explanation: reportOf(explained) };
  }

  /** Runs synchronous work as a cancellable phase. Throws `Cancelled` when a limit is reached. */
  async #phase<T>(name: string, work: () => T): Promise<T> {
    this.current = name;
    await this.#host.yieldToEventLoop();
    if (this.#watch.limit === "interrupted") throw new Cancelled("interrupted");
    return this.#watch.cancellable(work);
  }

  /** Uses the dependency graph where it applies, and the search for what the graph cannot decide. */
  async #check(
    { operations, specification, object, graph }: InterpretedHistory,
    options: HistoryOptions,
  ): Promise<Attempt> {
    const { maxStates: maxConfigurations } = this.#settings;
    const { isolation = "strict-serializable" } = options;
    if (graph) {
      const check = await this.#search(operations, { graph, isolation, maxConfigurations });
      if (!object || check.verdict !== "linearizable") return { check, verdict: check.verdict, method: "graph" };
    }
    assert(object, "a history has a graph or an object");
    // A linearization satisfies every level, and real time makes it much easier to find than other serial orders.
    const strict = await this.#search(operations, { object, maxConfigurations });
    if (strict.verdict !== "violated" || !isWeakIsolation(isolation))
      return { check: strict, verdict: strict.verdict, method: "search" };
    const { reads, order } = isolationLevels[isolation];
    const concurrent = order ? withSessionChains(withoutRealTime(operations)) : withoutRealTime(operations);
    const same = await this.#phase("preparing", () => specification.objectFor(concurrent, options.initial, options));
    assert(typeof same !== "string", "an object does not depend on the order of its operations");
    const check = await this.#search(concurrent, { object: same, maxConfigurations });
    // The search asks for more than a level with snapshots does, and also orders a client's overlapping operations.
    const isOpen = check.verdict === "violated" && (reads !== "latest" || (order && hasOverlapInSession(operations)));
    return { check, verdict: isOpen ? "unknown" : check.verdict, method: "search" };
  }

  /** Searches until there is a verdict or a limit is reached. */
  async #search(operations: readonly Operation[], against: HistoryCheckOptions): Promise<HistoryCheck> {
    const watch = this.#watch;
    // A table of configurations needs twice its size while it grows.
    const options = { ...against, maxBytes: this.#freeBytes / 3 };
    const check = await this.#phase("preparing", () => new HistoryCheck(operations, options));
    watch.enter("searching");
    try {
      while (!check.finished && !(await watch.pause())) {
        this.#memory.throwIfExceeded();
        watch.cancellable(() => check.advance(stepsPerSlice));
        const { reached, ends } = check.progress;
        watch.show(`${reached} of ${ends} responses linearized, ${check.configurations} configurations`);
      }
    } catch (error) {
      if (!isStopping(error)) throw error;
      this.#stoppedBy = error.limit;
    }
    return check;
  }
}

function summaryOf({ check, verdict }: Attempt): HistoryResult {
  const summary = check.summary();
  if (verdict === summary.verdict) return summary;
  const partitions = summary.partitions.map((one) =>
    one.outcome === "explained" ? one : { ...one, outcome: "unfinished" as const },
  );
  return { ...summary, verdict, partitions };
}

/** Parses a command-line value as JSON, or else takes it as a plain string. */
function parseValue(text: string): Datum {
  const parsed = parseJson(text);
  return "problem" in parsed ? text : datumOf(parsed.value);
}
