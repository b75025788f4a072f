/**
 * Records forged messages in the state, for the message types whose absence a model can observe. Each type gets a hidden
 * set, which `sent` reads, and an action that adds to it and never has to be taken.
 *
 * A record is exact, but each possible message can double the number of states. So where forging can only enable a step
 * or violate an invariant, `sent` simply stays true of a Byzantine process, which is exact for safety (see
 * `unaided.ts`). Without a record, a process that helped one step may withhold the same message from the next. That can
 * add deadlocks and liveness violations, but hides none.
 */
import { type Diagnostic, positionAt, type Span, spanText } from "../../../base/source/index.ts";
import {
  conjunctionOf,
  draft,
  insertion,
  isIn,
  literalOf,
  localOf,
  negation,
  readOf,
  self,
} from "../model/builders.ts";
import type { Action, Binder, Expr, Message, Model, Stmt, Variable } from "../model/model.ts";
import { cardinality } from "../model/type-facts.ts";
import { bool, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { maxBitSetValues } from "../names/type-nodes.ts";
import { discardedMessages } from "./discarded.ts";
import type { Query } from "./influence.ts";
import { limitRemarks } from "./limits.ts";
import {
  allCodeOf,
  isForgeable,
  messagesReadFromStart,
  queriesOfSilence,
  suspectsOf,
  testsOfForgedDelivery,
} from "./queries.ts";

interface PlannedRecord {
  /** The positions in `columnsOf` that are recorded. The first is always the sender. */
  readonly columns: readonly number[];
  /** Starting full saves a scenario or a log from listing the forgeries. It is allowed if no claim can tell. */
  readonly mayStartFull: boolean;
  /** A query that needs the record. */
  readonly cause: Span;
}

/** By message id. */
export type RecordPlan = ReadonlyMap<number, PlannedRecord>;

/** The number of distinct forgeries that a search records. Each can double the number of states. */
const maxForgeries = 12;
/** The limit if only safety claims need the record. They usually repeat a guard, so it rarely finds anything. */
const maxForgeriesForClaims = 6;

const columnsOf = ({ from, to, fields }: Message): Message["fields"] => [
  { name: "from", type: from },
  { name: "to", type: to },
  ...fields,
];

const operandsOf = ({ from, to, fields }: Query): readonly (Expr | undefined)[] => [from, to, ...fields];

/** Decides what to record for a model that was lowered without records. The warnings name what no record covers. */
export function planRecords(
  model: Model,
  isForProof: boolean,
  looksAt: (property: string) => boolean = () => true,
): { plan: RecordPlan; warnings: readonly Diagnostic[]; remarks: readonly string[] } {
  const { byzantine } = model;
  const plan = new Map<number, PlannedRecord>();
  if (!byzantine) return { plan, warnings: [], remarks: [] };
  const { inSystem, inSafetyClaims, inLemmas } = queriesOfSilence(model, byzantine, isForProof);
  const needing = [...inSystem, ...inSafetyClaims];
  const queries = allCodeOf(model).flatMap((code) =>
    code.kind === "sent" && isForgeable(byzantine, code) ? code : [],
  );
  const { atOnce = Infinity, who } = model.faults.find(({ kind }) => kind === "byzantine")!;
  const records = [...new Set(needing.map(({ message }) => message))].map((message) => {
    const all = columnsOf(message);
    const isQueried = (at: number) => queries.some((query) => query.message === message && operandsOf(query)[at]);
    const columns = [...all.keys()].filter((at) => at === 0 || isQueried(at));
    const forgers = Math.min(who ? Infinity : atOnce, suspectsOf(byzantine, message.from).length);
    const perSender = columns.slice(1).reduce((count, at) => count * cardinality(all[at]!.type), 1);
    const canBePacked = perSender * cardinality(message.from) <= maxBitSetValues;
    const cause = needing.find((query) => query.message === message)!;
    const limit = inSystem.includes(cause) ? maxForgeries : maxForgeriesForClaims;
    return { message, cause, limit, columns, count: canBePacked ? perSender * forgers : Number.MAX_SAFE_INTEGER };
  });
  const warnings = [...new Set(testsOfForgedDelivery(model, byzantine).map(({ span }) => span))].map(assumesDelivery);
  const remarks = [...limitRemarks(model, byzantine)];
  const observed = messagesReadFromStart(model, looksAt);
  let total = 0;
  records.sort((one, other) => other.limit - one.limit || one.count - other.count);
  for (const { message, cause, limit, columns, count } of records) {
    if (!isForProof && (count > limit || total + count > maxForgeries)) {
      warnings.push(notRecorded(cause));
      continue;
    }
    total += count;
    plan.set(message.id, { columns, mayStartFull: !observed.includes(message), cause: cause.span });
    const { line } = positionAt(cause.span.source, cause.span.start);
    remarks.push(`states record forged ${message.name} for the \`sent\` on line ${line}`);
  }
  if (inLemmas.some(({ message }) => !plan.has(message.id))) remarks.push("lemmas count forgeable messages as sent");
  const discarded = discardedMessages(model, byzantine);
  return { plan, warnings: [...warnings, ...discarded.warnings], remarks: [...remarks, ...discarded.remarks] };
}

const notRecorded = ({ message, span }: Query): Diagnostic => ({
  rule: "silence-not-checked",
  span,
  message: `\`${spanText(span).replace(/\s+/g, " ")}\` is taken to be always true of a Byzantine sender, so its silence is not checked`,
  hint: `there are too many possible forgeries to record; use smaller types, receive ${message.name} in a handler, or write \`byzantine(p) or sent(… from p)\` if this reading is intended`,
});

const assumesDelivery = (span: Span): Diagnostic => ({
  rule: "silence-not-checked",
  span,
  message: "`enabled` counts every message that a Byzantine process could send, so its silence is not checked",
  hint: "write out the condition with `sent(… from p)`, or with `byzantine(p) or sent(… from p)` if this reading is intended",
});

/** Declares the hidden sets. */
export function declareRecords(context: Context, names: Names, plan: RecordPlan, firstId: number): Variable[] {
  const recorded = [...names.messages.values()].filter(({ id }) => plan.has(id));
  return recorded.map((message, at) => {
    const { span } = names.hidden.byzantine!;
    const { columns, mayStartFull, cause } = plan.get(message.id)!;
    const { binders, entry, isOfForger } = entryFor(context, names, message, columns, [], span);
    if (!context.largeSets && cardinality(entry.type) > maxBitSetValues)
      context.report(
        "large-set",
        message.span,
        `there are too many ${message.name} messages to record the forged ones`,
      );
    const type: Type = { kind: "set", item: entry.type };
    const items: Expr[] = [{ kind: "set", items: [], type, span }];
    if (mayStartFull) items.push({ kind: "setOf", value: entry, binders, where: isOfForger, type, span });
    const variable: Variable = {
      id: firstId + at,
      name: `forged.${message.name}`,
      type,
      storage: "state",
      role: "forged",
      initial: { mode: "choice", value: { kind: "set", items, type: { kind: "set", item: type, max: 2 }, span } },
      span: cause,
    };
    names.hidden.forged.set(message, { variable, columns });
    return variable;
  });
}

/** An element of a record, with a binder for each column that is not `given`. */
function entryFor(
  context: Context,
  names: Names,
  message: Message,
  columns: readonly number[],
  given: readonly (Expr | undefined)[],
  span: Span,
): { readonly binders: readonly Binder[]; readonly entry: Expr; readonly isOfForger: Expr } {
  const binders: Binder[] = [];
  const bound = ({ name, type }: Message["fields"][number]): Expr => {
    const local = context.local(name, type);
    binders.push({ local, domain: { kind: "domain", of: type, type: { kind: "set", item: type }, span } });
    return localOf(local, span);
  };
  const items = columns.map((at) => given[at] ?? bound(columnsOf(message)[at]!));
  const tuple: Expr = { kind: "tuple", items, type: { kind: "tuple", items: items.map(({ type }) => type) }, span };
  const isOfForger = isIn(items[0]!, readOf(names.hidden.byzantine!, undefined, span), span);
  return { binders, entry: items.length === 1 ? items[0]! : tuple, isOfForger };
}

/** If the message of a `sent` query is recorded: the test that it is in the network or in the record. */
export function recordedQuery(context: Context, names: Names, query: Query): Expr {
  const { message, span } = query;
  const record = names.hidden.forged.get(message);
  if (!record || query.inFlight) return query;
  const { binders, entry, isOfForger } = entryFor(context, names, message, record.columns, operandsOf(query), span);
  // The test of the sender saves a proof the lemma that only Byzantine processes forge.
  const body = conjunctionOf([isOfForger, isIn(entry, readOf(record.variable, undefined, span), span)], span);
  const isForged: Expr =
    binders.length === 0 ? body : { kind: "quantifier", quantifier: "exists", binders, body, type: bool, span };
  return { kind: "logic", operator: "or", operands: [{ ...query, inFlight: true }, isForged], type: bool, span };
}

/** Adds the actions that forge recorded messages, and makes handlers record the forged messages that they receive. */
export function withRecording(context: Context, names: Names, actions: readonly Action[]): readonly Action[] {
  const forging = [...names.hidden.forged].map(([message, { variable, columns }], at): Action => {
    const { span } = variable;
    const { binders, entry, isOfForger } = entryFor(context, names, message, columns, [], span);
    const isNew = negation(isIn(entry, readOf(variable, undefined, span), span), span);
    let name = `forge${message.name}`;
    while (actions.some((action) => action.name === name)) name += "_";
    const action = draft(name, "action", span, {
      parameters: binders,
      conditions: [
        { condition: isOfForger, blocked: "the sender is not Byzantine" },
        { condition: isNew, blocked: "it is already forged" },
      ],
      body: [insertion(variable, entry, span)],
    });
    return { ...action, id: actions.length + at, isForgery: true, unaided: literalOf(false, span) };
  });
  return [...actions.map((action) => recordingHandler(context, names, action)), ...forging];
}

function recordingHandler(context: Context, names: Names, action: Action): Action {
  const { receives, process, span } = action;
  const record = receives && names.hidden.forged.get(receives.message);
  if (!record || !process) return action;
  const { message, sender, content } = receives;
  const fields = message.fields.map(
    ({ name, type }): Expr => ({ kind: "field", record: localOf(content, span), name, type, span }),
  );
  const given = [localOf(sender, span), self(process, span), ...fields];
  const { entry, isOfForger } = entryFor(context, names, message, record.columns, given, span);
  const then = [insertion(record.variable, entry, span)];
  const recording: Stmt = { kind: "if", condition: isOfForger, then, otherwise: [], span };
  return { ...action, body: [recording, ...action.body] };
}
