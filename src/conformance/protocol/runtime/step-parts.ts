/**
 * What a step of code does, one thing after the other, and what that makes of memory, disk and timers. The search, the
 * simulation and processes all go by this.
 */
import { Complaint, dataText, isRecord } from "./plain-data.ts";

/** One thing that a step does. A crash may come between any two of them. */
export type StepPart =
  | { readonly kind: "state"; readonly state: unknown }
  | { readonly kind: "store"; readonly fields: Fields; readonly items: Fields }
  | { readonly kind: "share"; readonly writes: Fields }
  | { readonly kind: "send"; readonly message: TypedData }
  /** `after`: milliseconds, a range of them, or the name of one; `null` stops it. */
  | { readonly kind: "later"; readonly input: TypedData; readonly after: unknown };

export interface TypedData {
  readonly type: string;
  readonly [field: string]: unknown;
}

interface Fields {
  readonly [field: string]: unknown;
}

const members: ReadonlySet<string> = new Set(["state", "store", "append", "share", "send", "later", "action"]);

/** What `step` returns: nothing, a step, or several. */
export const stepsOf = (answer: unknown): readonly unknown[] =>
  answer === undefined || answer === null ? [] : Array.isArray(answer) ? answer : [answer];

/** Messages are parts of their own, in their order. `node`: whose step it is. */
export function partsOfStep(step: unknown, node: string): readonly StepPart[] {
  const what = `what \`step\` of ${node} returns`;
  if (!isRecord(step)) throw new Complaint(`${what} is no step but ${dataText(step, what)}`);
  for (const name in step)
    if (!members.has(name)) throw new Complaint(`${what} has \`${name}\`; a step has ${[...members].join(", ")}`);
  const { state, store, append, share, send, later } = step;
  const parts: StepPart[] = [];
  if (state !== undefined) parts.push({ kind: "state", state });
  if (store !== undefined || append !== undefined)
    parts.push({ kind: "store", fields: record(store, what, "store"), items: record(append, what, "append") });
  if (share !== undefined) parts.push({ kind: "share", writes: record(share, what, "share") });
  for (const message of listOf(send)) parts.push({ kind: "send", message: typed(message, what, "send") });
  for (const timer of listOf(later)) {
    const { after, ...input } = typed(timer, what, "later");
    parts.push({ kind: "later", input: input as TypedData, after });
  }
  return parts;
}

/** The disk after a write. */
export function diskAfter(disk: Fields, { fields, items }: StepPart & { readonly kind: "store" }): Fields {
  const after: { [field: string]: unknown } = Object.assign({}, disk, fields);
  for (const [field, added] of Object.entries(items)) {
    const before = after[field] ?? [];
    if (!Array.isArray(before) || !Array.isArray(added))
      throw new Complaint(`\`append\` adds to ${field}, and only lists can be added to lists`);
    after[field] = [...before, ...added];
  }
  return after;
}

/** The value of a variable of the model: the state has it under its name, or the code says what it is, perhaps for this kind only. */
export function shownBy(
  shows: { readonly [variable: string]: ((state: never) => unknown) | undefined } | undefined,
  variable: string,
  state: unknown,
  kind = "",
): unknown {
  const show = shows?.[`${kind}.${variable}`] ?? shows?.[variable];
  return show ? show(state as never) : isRecord(state) ? state[variable] : undefined;
}

const listOf = (some: unknown): readonly unknown[] => (some === undefined ? [] : Array.isArray(some) ? some : [some]);

function record(data: unknown, what: string, member: string): Fields {
  if (data === undefined) return {};
  if (!isRecord(data)) throw new Complaint(`\`${member}\` of ${what} is no object: ${dataText(data, member)}`);
  return data;
}

function typed(data: unknown, what: string, member: string): TypedData {
  if (!isRecord(data) || typeof data.type !== "string")
    throw new Complaint(`\`${member}\` of ${what} has no \`type\`: ${dataText(data, member)}`);
  return data as TypedData;
}
