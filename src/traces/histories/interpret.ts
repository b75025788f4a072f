/**
 * Interprets a history: resolves Jepsen's conventions, chooses the object, and checks that the object supports every
 * operation.
 */
import type { Diagnostic, Phase } from "../../base/source/index.ts";
import type { GraphCheckFor, GraphSupport } from "./check.ts";
import type { Datum } from "./datum.ts";
import { expandDrains, validateDrain } from "./drain.ts";
import type { EventOptions } from "./history-event.ts";
import { splitKeys } from "./independent-keys.ts";
import { type Isolation, isWeakIsolation } from "./isolation-levels.ts";
import { withoutNilReads } from "./nil-reads.ts";
import type { InvalidOperation, Operation } from "./operation.ts";
import { type Conventions, isEffect, type SequentialObject, type Specification } from "./sequential-object.ts";
import { inTimeOrder } from "./time-order.ts";
import { normalizeTransactions, validateTransaction } from "./transactions.ts";
import { unsupportedWorkload } from "./workloads.ts";

export interface HistoryOptions extends EventOptions, Conventions {
  /** Chooses the object for these operations. */
  readonly specify: (operations: readonly Operation[]) => Phase<Specification>;
  readonly initial?: Datum;
  /** Whether Jepsen's values are `[key value]` pairs. Detected automatically by default. */
  readonly keyed?: boolean;
  /**
   * The source of the event order. By default it is the line order, and the timestamps must not lead to a different
   * verdict.
   */
  readonly order?: "lines" | "time";
  readonly ignoreNilReads?: boolean;
  /** The level that transactions must satisfy. The default, strict serializability, is linearizability. */
  readonly isolation?: Isolation;
  /** Provides the dependency graph for a kind of transactions. Without it, the search checks them. */
  readonly graphCheckOf?: (kind: "lists" | "registers") => GraphCheckFor;
}

/** A history in which every operation has an unambiguous meaning for the object. */
export interface InterpretedHistory extends GraphSupport {
  readonly operations: readonly Operation[];
  readonly specification: Specification;
  /** The object for the search. Absent if the dependency graph decides the history. */
  readonly object?: SequentialObject;
}

/** Choices for interpreting a history. `keys` says whether keys are in `[key value]` pairs or are the whole value. */
export interface Choices {
  readonly keys?: "pairs" | "values";
  readonly clock?: "time" | "index";
}

type Outcome =
  | InterpretedHistory
  | { readonly misfits: readonly InvalidOperation[] }
  | { readonly diagnostics: readonly Diagnostic[] };

export function interpret(
  path: string,
  logged: readonly Operation[],
  choices: Choices,
  options: HistoryOptions,
): Outcome {
  let operations = logged;
  if (choices.clock) {
    const ordered = inTimeOrder(operations, choices.clock, options.checkpoint);
    const hint = logged.some(({ isInterval }) => isInterval)
      ? "give each operation its times; if it never returned, omit `Return`"
      : "log numbers or ISO 8601 times, with a zone such as `+02:00`, not `CEST`; `--order lines` ignores timestamps";
    if ("problem" in ordered) return { misfits: [{ ...ordered, hint }] };
    operations = ordered;
  }
  if (choices.keys === "pairs") {
    const split = splitKeys(operations, options.checkpoint);
    if (split.misfits.length > 0) return split;
    operations = split.operations;
  } else if (choices.keys === "values")
    operations = operations.map((one) => ({ ...one, call: { ...one.call, key: one.call.value, value: undefined } }));
  operations = normalizeTransactions(operations, options.checkpoint);

  const { value: specification, diagnostics } = options.specify(operations);
  if (!specification) return { diagnostics };
  const supports = (name: string) => specification.operations.includes(name);
  const workload = unsupportedWorkload(
    path,
    operations.filter(({ call }) => !supports(call.name)),
  );
  if (workload) return { diagnostics: [workload] };
  const hasDrains = supports("dequeue") && !supports("drain") && operations.some(({ call }) => call.name === "drain");
  const malformed = operations.flatMap(
    (one) => validateTransaction(one) ?? (hasDrains ? validateDrain(one) : undefined) ?? [],
  );
  if (malformed.length > 0) return { misfits: malformed.map((misfit) => ({ ...misfit, isInResult: true })) };
  if (hasDrains) operations = expandDrains(operations, options.initial);
  if (options.ignoreNilReads) operations = operations.map(withoutNilReads);

  const { transactionsOn } = specification;
  if (!transactionsOn && isWeakIsolation(options.isolation)) {
    const message = `\`--isolation\` applies to the objects \`lists\` and \`registers\`, but the object is \`${specification.name}\``;
    const hint = "write each operation as a transaction, such as `[[:r :x nil] [:w :y 1]]`, or omit the option";
    return { diagnostics: [{ rule: "usage", message, hint }] };
  }
  const support =
    transactionsOn && options.graphCheckOf?.(transactionsOn)(operations, options.initial ?? null, options);
  if (support?.graph && support.searchReason === undefined) return { operations, specification, ...support };

  const object = specification.objectFor(operations, options.initial, options);
  if (typeof object === "string") return { diagnostics: [{ rule: "usage", message: object }] };
  const hint = `the object is \`${specification.name}\`; \`--object\` chooses another`;
  const misfits = operations.flatMap((operation): InvalidOperation[] => {
    const meaning = object.meaning(operation);
    const problem = object.ambiguity(operation) ?? (isEffect(meaning) ? undefined : meaning);
    return problem ? [{ operation, hint, ...problem }] : [];
  });
  return misfits.length > 0 ? { misfits } : { operations, specification, object, ...support };
}
