/**
 * From a file to a question that can be answered: the history is read, Jepsen's conventions are resolved, the object is chosen,
 * and every operation must have a clear meaning for it. Where one does not, the history ends before it.
 *
 * Where the file can be read in two ways, both are prepared. The verdict counts only if they agree.
 */
import type { Diagnostic, Phase } from "../../source/index.ts";
import { type ByteSource, lineSpan, lineText } from "../input/index.ts";
import type { Datum } from "./datum.ts";
import { drainMisfit, expandDrains } from "./drain.ts";
import type { EventOptions } from "./history-event.ts";
import { type HistoryFile, maxErrors, readHistory, sourceOf } from "./history-file.ts";
import { detectKeys, splitKeys } from "./independent-keys.ts";
import { withoutNilReads } from "./nil-reads.ts";
import type { Misfit, Operation } from "./operation.ts";
import { prefixOf } from "./pairing.ts";
import { type Conventions, isEffect, type SequentialObject, type Specification } from "./sequential-object.ts";
import { inTimeOrder } from "./time-order.ts";
import { normalizeTransactions, transactionMisfit } from "./transactions.ts";
import { unsupportedWorkload } from "./workloads.ts";

export interface HistoryOptions extends EventOptions, Conventions {
  /** Chooses the object for these operations. */
  readonly specify: (operations: readonly Operation[]) => Phase<Specification>;
  readonly initial?: Datum;
  /** Whether Jepsen's values are pairs of a key and a value. By default, that is detected. */
  readonly keyed?: boolean;
  /** What orders the events. By default the lines do, and the timestamps must not lead to another verdict. */
  readonly order?: "lines" | "time";
  readonly ignoreNilReads?: boolean;
}

/** Operations, each with a clear meaning for the object. */
export interface Reading {
  readonly operations: readonly Operation[];
  readonly specification: Specification;
  readonly object: SequentialObject;
}

export interface OtherReading extends Reading {
  /** The error to report if this reading has another verdict than the first. */
  disagreement(isLinearizable: boolean): Diagnostic;
}

export interface HistoryInput extends HistoryFile {
  /** Absent where errors leave nothing to check. */
  readonly about?: Reading;
  readonly otherReadings: readonly OtherReading[];
  /** The history was cut at an operation that does not fit, so the object or the reading may be the wrong one. */
  readonly hasMisfits: boolean;
  /** What was assumed in reading it. */
  readonly notes: readonly string[];
}

/** How to read a history. `keys` says where they are: in `[key value]` pairs, or in the whole value. */
interface Choices {
  readonly keys?: "pairs" | "values";
  readonly clock?: "time" | "index";
}

type Outcome = Reading | { readonly misfits: readonly Misfit[] } | { readonly diagnostics: readonly Diagnostic[] };

/** `file` is what `readHistory` made of the same source and options. */
export function prepareHistory(
  path: string,
  source: ByteSource | Uint8Array,
  options: HistoryOptions,
  file = readHistory(path, source, options),
): HistoryInput {
  const open = sourceOf(source);
  const spanAt = (line: number) => lineSpan(path, line, lineText(open, line));
  const { timeConflict } = file;
  const detected = options.keyed === undefined ? detectKeys(file.history.operations) : undefined;
  const choices: Choices = {
    keys: options.keyed || detected === "certain" ? "pairs" : undefined,
    clock: options.order === "time" ? (timeConflict?.clock ?? "time") : undefined,
  };
  const notes = [
    ...(detected === "certain" ? ["values were read as [key value] pairs; --no-keyed turns that off"] : []),
    ...(file.annotations.length > 0
      ? [`ignored fields of invocations: ${file.annotations.slice(0, 10).join(", ")}`]
      : []),
  ];
  let input: HistoryInput = { ...file, otherReadings: [], hasMisfits: false, notes };
  const refused = (...more: readonly Diagnostic[]) => ({ ...input, diagnostics: [...input.diagnostics, ...more] });
  if (file.history.operations.length === 0 && file.diagnostics.length === 0) {
    const hint =
      "a history is JSON, EDN or the text of Jepsen's log, with invocations and completions (docs/histories.md)";
    return refused({ rule: "no-operations", message: `\`${path}\` has no operations`, hint });
  }

  let specified: Phase<Specification> | undefined;
  const specifyOnce: HistoryOptions["specify"] = (operations) => {
    specified ??= options.specify(operations);
    return specified;
  };
  let about: Reading | undefined;
  while (!about) {
    const { history, cutAt = Number.POSITIVE_INFINITY } = input;
    if (history.operations.length === 0) return input;
    const outcome = interpret(path, history.operations, choices, { ...options, specify: specifyOnce });
    if ("diagnostics" in outcome) return refused(...outcome.diagnostics);
    if ("object" in outcome) about = outcome;
    else {
      const errors = outcome.misfits.slice(0, maxErrors).map(({ operation, problem, hint, isInResult }): Diagnostic => {
        const span = spanAt((isInResult && operation.lastLine) || operation.firstLine);
        const keyed = detected === "possible" ? ". If values are [key value] pairs, give `--keyed`" : "";
        return { rule: "history-operation", span, message: problem, ...(hint && { hint: hint + keyed }) };
      });
      // The lines before an error are a prefix of the history only if lines are in the order of time.
      if (choices.clock || input.hasMisfits) return input.hasMisfits ? input : refused(...errors);
      const { begin, firstLine } = outcome.misfits.reduce((a, b) =>
        b.operation.begin < a.operation.begin ? b : a,
      ).operation;
      input = {
        ...refused(...errors),
        history: prefixOf(history, begin),
        cutAt: Math.min(firstLine, cutAt),
        hasMisfits: true,
      };
    }
  }
  if (input.diagnostics.length > 0)
    return choices.clock || (timeConflict && !options.order) ? input : { ...input, about };

  const { operations } = file.history;
  const doubts: Doubt[] = [];
  if (detected === "possible") doubts.push(pairsDoubt);
  else if (options.keyed === undefined && !choices.keys && hasLockNames(about)) doubts.push(lockNamesDoubt);
  if (timeConflict && !options.order) {
    const { clock, line, earlierLine } = timeConflict;
    const [noun, plural] = clock === "time" ? ["timestamp", "timestamps"] : ["`index`", "indexes"];
    const cause = `this line has an earlier ${noun} than line ${earlierLine}`;
    const ordered = inTimeOrder(operations, clock);
    if ("problem" in ordered) {
      const message = `${cause}, and the ${plural} cannot order the history`;
      const related = [{ span: spanAt(ordered.operation.firstLine), message: ordered.problem }];
      return refused({
        rule: "history-event",
        span: spanAt(line),
        message,
        related,
        hint: "`--order lines` ignores them",
      });
    }
    const hint = "`--order time` or `--order lines` says which is the real order";
    const readings = ["in the order of its lines", `in the order of its ${plural}`] as const;
    doubts.push({ choices: { clock }, line, cause, readings, hint });
  }
  const combined =
    doubts.length > 1 ? [{ ...doubts[1]!, choices: { ...doubts[0]!.choices, ...doubts[1]!.choices } }] : [];
  const otherReadings = [...doubts, ...combined].flatMap(
    ({ line, cause, readings, hint, ...doubt }): OtherReading[] => {
      const other = interpret(path, operations, { ...choices, ...doubt.choices }, options);
      if (!("object" in other)) return [];
      const disagreement = (isLinearizable: boolean): Diagnostic => {
        const [holds, fails] = isLinearizable ? readings.toReversed() : readings;
        const message = `${cause}: the history is linearizable ${holds}, but not ${fails}`;
        return { rule: "history-event", span: spanAt(line ?? operations[0]!.firstLine), message, hint };
      };
      return [{ ...other, disagreement }];
    },
  );
  return { ...input, about, otherReadings };
}

/** Why the history could be read with other choices. */
interface Doubt {
  readonly choices: Choices;
  readonly line?: number;
  readonly cause: string;
  /** The first reading and the other one. */
  readonly readings: readonly [string, string];
  readonly hint: string;
}

const pairsDoubt: Doubt = {
  choices: { keys: "pairs" },
  cause: "every value is a pair",
  readings: ["with pairs as values", "with independent keys"],
  hint: "`--keyed` reads values as [key value], and `--no-keyed` as they are",
};

const lockNamesDoubt: Doubt = {
  choices: { keys: "values" },
  cause: "the operations of the lock have a value",
  readings: ["if that names the holder", "if that names the lock"],
  hint: "`--key-field value` takes it for the lock, `--no-keyed` for the holder, and `--ignore-field value` for neither",
};

const hasLockNames = ({ operations, object }: Reading): boolean => operations.some(object.takesValueAsClient);

function interpret(path: string, logged: readonly Operation[], choices: Choices, options: HistoryOptions): Outcome {
  let operations = logged;
  if (choices.clock) {
    const ordered = inTimeOrder(operations, choices.clock);
    if ("problem" in ordered) return { misfits: [{ ...ordered, hint: "`--order lines` ignores timestamps" }] };
    operations = ordered;
  }
  if (choices.keys === "pairs") {
    const split = splitKeys(operations);
    if (split.misfits.length > 0) return split;
    operations = split.operations;
  } else if (choices.keys === "values")
    operations = operations.map((one) => ({ ...one, call: { ...one.call, key: one.call.value, value: undefined } }));
  operations = normalizeTransactions(operations);

  const { value: specification, diagnostics } = options.specify(operations);
  if (!specification) return { diagnostics };
  const knows = (name: string) => specification.operations.includes(name);
  const workload = unsupportedWorkload(
    path,
    operations.filter(({ call }) => !knows(call.name)),
  );
  if (workload) return { diagnostics: [workload] };
  const hasDrains = knows("dequeue") && !knows("drain") && operations.some(({ call }) => call.name === "drain");
  const malformed = operations.flatMap(
    (one) => transactionMisfit(one) ?? (hasDrains ? drainMisfit(one) : undefined) ?? [],
  );
  if (malformed.length > 0) return { misfits: malformed.map((misfit) => ({ ...misfit, isInResult: true })) };
  if (hasDrains) operations = expandDrains(operations, options.initial);
  if (options.ignoreNilReads) operations = operations.map(withoutNilReads);

  const object = specification.objectFor(operations, options.initial, options);
  if (typeof object === "string") return { diagnostics: [{ rule: "usage", message: object }] };
  const hint = `the object is \`${specification.name}\`; \`--object\` chooses another`;
  const misfits = operations.flatMap((operation): Misfit[] => {
    const meaning = object.meaning(operation);
    const problem = object.ambiguity(operation) ?? (isEffect(meaning) ? undefined : meaning);
    return problem ? [{ operation, hint, ...problem }] : [];
  });
  return misfits.length > 0 ? { misfits } : { operations, specification, object };
}
