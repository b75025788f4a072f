/**
 * Splits a step into its individual effects and defines their meaning for state, disk and timers. Lock-step, simulation
 * and clusters all share these definitions.
 */
import { isRecord } from "../../../base/support/index.ts";
import { canonicalText, ImplementationError, UncheckableError } from "./plain-data.ts";

/** One effect of a step. A crash may occur between any two effects. */
export type StepPart =
  | { readonly kind: "state"; readonly state: unknown }
  | { readonly kind: "store"; readonly fields: Fields; readonly items: Fields }
  | { readonly kind: "share"; readonly writes: Fields }
  | { readonly kind: "send"; readonly message: TypedData }
  /** `after` is a number of milliseconds, a range, or the name of a range; `null` cancels the timer. */
  | { readonly kind: "later"; readonly input: TypedData; readonly after: unknown };

/** A change to the disk: the fields to replace, and the items to append. */
export type StorePart = StepPart & { readonly kind: "store" };

export interface TypedData {
  readonly type: string;
  readonly [field: string]: unknown;
}

interface Fields {
  readonly [field: string]: unknown;
}

const members: ReadonlySet<string> = new Set(["state", "store", "append", "share", "send", "later", "action"]);

/** Normalizes the result of `step` to a list of steps. */
export const stepsOf = (answer: unknown): readonly unknown[] =>
  answer === undefined || answer === null ? [] : Array.isArray(answer) ? answer : [answer];

/** Validates a step of `node` and splits it into effects, with one effect per message. */
export function partsOfStep(step: unknown, node: string): readonly StepPart[] {
  const what = `the result of \`step\` of ${node}`;
  if (!isRecord(step)) throw new UncheckableError(`${what} must be an object, but is ${canonicalText(step, what)}`);
  for (const name in step)
    if (!members.has(name))
      throw new UncheckableError(
        `${what} has the unknown field \`${name}\`; a step may have ${[...members].join(", ")}`,
      );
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
export function diskAfter(disk: Fields, { fields, items }: StorePart): Fields {
  const after: { [field: string]: unknown } = Object.assign({}, disk, fields);
  for (const [field, added] of Object.entries(items)) {
    const before = after[field] ?? [];
    if (!Array.isArray(before) || !Array.isArray(added)) throw invalidAppend(field);
    after[field] = before.concat(added);
  }
  return after;
}

export const invalidAppend = (field: string): ImplementationError =>
  new ImplementationError(`\`append\` to ${field} requires both the stored value and the new items to be arrays`);

/**
 * The value of a model variable in a state of the code: from `shows`, possibly qualified by the process type `kind`, or
 * else the state's field of that name.
 */
export function modelValueOf(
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
  if (!isRecord(data))
    throw new UncheckableError(`\`${member}\` in ${what} is not an object: ${canonicalText(data, member)}`);
  return data;
}

function typed(data: unknown, what: string, member: string): TypedData {
  if (!isRecord(data) || typeof data.type !== "string")
    throw new UncheckableError(`\`${member}\` in ${what} has no \`type\`: ${canonicalText(data, member)}`);
  return data as TypedData;
}
