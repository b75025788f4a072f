/** Transactions in the form that the dependency graph needs, and the test for whether a history has that form. */
import { canonical, type Datum, formatDatum, isFields, isList } from "../datum.ts";
import type { Operation } from "../operation.ts";
import { isAnswer, isNegativeStatus } from "../result-words.ts";
import type { Conventions } from "../sequential-object.ts";
import { isTransaction, type MicroOperation, modeOf, repeatsInvocation } from "../transactions.ts";

export interface Workload extends Pick<Conventions, "checkpoint"> {
  readonly kind: "lists" | "registers";
  /** The initial value of every register. Lists start empty. */
  readonly initial: Datum;
  /** The keys on which a value does not identify its write, with the reason. The graph leaves them out. */
  readonly ambiguousKeys: ReadonlyMap<Identity, string>;
}

interface Access {
  readonly isWrite: boolean;
  readonly key: Datum;
  readonly value: Datum;
}

export interface Transaction {
  readonly id: number;
  readonly operation: Operation;
  /** Only the writes, unless it completed successfully. */
  readonly accesses: readonly Access[];
}

/** A `Map` key that is equal for equal values. */
export type Identity = number | string;
export const identityOf = (value: Datum): Identity => (typeof value === "number" ? value : canonical(value));

export const itemsOf = (list: Datum): readonly Datum[] => (isList(list) ? list : []);

/** `all` is the name of the parameter in the bundled objects. */
const invokedBy = ({ call }: Operation): Datum | undefined => call.value ?? call.more?.all;

const microOperationsOf = (operation: Operation) =>
  (operation.outcome === "ok" ? operation.result : invokedBy(operation)) as readonly MicroOperation[];

/** Returns the workload, or the reason why the dependency graph does not apply. */
export function workloadOf(
  kind: Workload["kind"],
  operations: readonly Operation[],
  initial: Datum,
  { ignoredFields = [], ignoredResults = [], checkpoint }: Conventions,
): Workload | string {
  const isUniform = kind === "lists" ? initial === null : !isList(initial) && !isFields(initial);
  if (!isUniform) return "the initial value is a collection";
  if (ignoredResults.includes("txn")) return "results are ignored";
  const hasKeys = operations.some(({ call }) => call.key !== undefined);
  const ambiguousKeys = new Map<Identity, string>();
  const written = new Set<string>();
  for (const operation of operations) {
    checkpoint?.();
    const { call, firstLine, outcome } = operation;
    if (!isPlain(operation, kind, ignoredFields) || hasKeys !== (call.key !== undefined))
      return `line ${firstLine} is not a plain list of reads and writes`;
    if (outcome === "fail") continue;
    for (const micro of microOperationsOf(operation)) {
      if (modeOf(micro) === "r") continue;
      const [, key, value] = micro;
      const write = canonical([call.key ?? null, key, value]);
      if ((written.has(write) || value === initial) && !ambiguousKeys.has(identityOf(key)))
        ambiguousKeys.set(
          identityOf(key),
          `line ${firstLine} repeats the value ${formatDatum(value)} of key ${formatDatum(key)}`,
        );
      written.add(write);
    }
  }
  return { kind, initial, ambiguousKeys, checkpoint };
}

function isPlain(operation: Operation, kind: Workload["kind"], ignoredFields: readonly string[]): boolean {
  const { call, result, outcome } = operation;
  const invoked = invokedBy(operation);
  const isUnused = ([name, value]: [string, Datum]) =>
    value !== invoked && value !== null && !ignoredFields.includes(name);
  if (call.name !== "txn" || call.expected !== undefined || Object.entries(call.more ?? {}).some(isUnused))
    return false;
  const tag = ignoredFields.includes("kind") ? "" : String(operation.taggedResult?.kind ?? "");
  if (tag !== "" && (isNegativeStatus(tag) || !isAnswer(tag, "txn"))) return false;
  if (isList(invoked) && invoked.length === 0) return outcome !== "ok" || (isList(result) && result.length === 0);
  if (!isTransaction(invoked) || (outcome === "ok" && !repeatsInvocation(invoked, result))) return false;
  return microOperationsOf(operation).every((micro) => {
    const [mode, key, value] = [modeOf(micro), micro[1], micro[2]];
    if (key === null) return false;
    if (kind === "registers") return mode !== "append";
    return mode === "r" ? value === null || isList(value) : mode === "append" && value !== null;
  });
}

export function transactionsOf(
  operations: readonly Operation[],
  { ambiguousKeys, checkpoint }: Workload,
): readonly Transaction[] {
  return operations.map((operation, id) => {
    checkpoint?.();
    return {
      id,
      operation,
      accesses: microOperationsOf(operation)
        .filter(
          (micro) => (operation.outcome === "ok" || modeOf(micro) !== "r") && !ambiguousKeys.has(identityOf(micro[1])),
        )
        .map((micro) => ({ isWrite: modeOf(micro) !== "r", key: micro[1], value: micro[2] })),
    };
  });
}

const maxItemsShown = 5;

/** Formats a value. A long list is shown by its last items. */
export function valueText(value: Datum): string {
  if (!isList(value))
    return value === null
      ? "nil"
      : typeof value === "string" && /^[-\d]/.test(value)
        ? canonical(value)
        : formatDatum(value);
  return `[${value.length > maxItemsShown ? "… " : ""}${value.slice(-maxItemsShown).map(valueText).join(" ")}]`;
}

/** For example, `append 1 5, r 2 [3 4]`. The value of a read that did not complete is `?`. */
export const transactionText = (operation: Operation): string =>
  microOperationsOf(operation)
    .map((micro) => {
      const mode = modeOf(micro);
      return `${mode} ${valueText(micro[1])} ${mode === "r" && operation.outcome !== "ok" ? "?" : valueText(micro[2])}`;
    })
    .join(", ");
