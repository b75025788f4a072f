/** The recorded states and transitions of one node of a stateful program, and the errors that compare them. */

import { canonicalText, ImpureCodeError } from "../../protocol/runtime/index.ts";
import { detailLines } from "./program-channel.ts";
import type { Answer, Greeting, Identity } from "./session.ts";

export interface Vertex {
  /** What the node shows, and the number of this vertex in `#state`. */
  readonly state: object;
  readonly shows: Answer["shows"];
  readonly id: Answer["id"];
  readonly fields: Answer["fields"];
  /** The transition that first reached this state. Following these back gives its history. */
  readonly origin: Origin;
  /** By the JSON of the input. */
  readonly transitions: Map<string, Transition>;
}

export interface Origin {
  /** Undefined for a boot. */
  readonly from: Vertex | undefined;
  /** The last transition of the node that answered. It is the origin of `from`, unless the graph `isWalked`. */
  readonly previous: Origin | undefined;
  /** The JSON of the input, or of the disk for a boot. */
  readonly event: string;
  readonly effects: Answer["effects"];
}

export interface Transition extends Origin {
  /** Undefined if the node failed. */
  to: Vertex | undefined;
  readonly error?: Answer["error"];
}

/** Returns the events that lead to a transition, including its own: a disk, and then inputs. */
export function historyOf(last: Origin): readonly string[] {
  const events = [];
  for (let at: Origin | undefined = last; at; at = at.previous) events.push(at.event);
  return events.reverse();
}

/** Returns the answer that the program gave for a transition. */
export const recordedAnswer = ({ to, effects, error }: Pick<Transition, "to" | "effects" | "error">): Answer => ({
  shows: to?.shows ?? {},
  effects,
  ...(to?.id !== undefined && { id: to.id }),
  ...(error && { error }),
});

/** Two errors count as equal, because their text may contain addresses. */
export const isSameAnswer = (one: Answer, other: Answer): boolean =>
  one.error || other.error ? Boolean(one.error && other.error) : answerText(one) === answerText(other);

const answerText = ({ shows, effects, id }: Answer): string => canonicalText({ shows, effects, id }, "an answer");

/** Formats the parts in which two answers differ. The ids are mentioned only if nothing else differs. */
function differingParts(one: Answer, other: Answer): readonly [string, string] {
  const differs = (a: unknown, b: unknown) => canonicalText(a, "an answer") !== canonicalText(b, "an answer");
  const variables = Object.keys({ ...one.shows, ...other.shows }).filter((name) =>
    differs(one.shows[name], other.shows[name]),
  );
  const textOf = ({ shows, effects, id, error }: Answer) => {
    if (error) return `fails: ${error.message}`;
    const parts = [
      ...variables.map((name) => `${name} = ${canonicalText(shows[name], name)}`),
      ...(differs(one.effects, other.effects) ? [`effects ${canonicalText(effects, "the effects")}`] : []),
    ];
    return parts.length > 0 ? parts.join(", ") : id === undefined ? "does not fail" : `id ${id}`;
  };
  return [textOf(one), textOf(other)];
}

const maxShownInputs = 12;

/** Formats a history with one line for each event. */
export function historyLines(title: string, [disk, ...inputs]: readonly string[]): readonly string[] {
  const omitted = inputs.length - maxShownInputs;
  const lines = [`boot ${disk}`, ...(omitted > 0 ? [`… ${omitted} more`] : []), ...inputs.slice(-maxShownInputs)];
  return lines.flatMap((line, at) => detailLines(at === 0 ? title : "", line));
}

/** The error for a history that has had two different answers. */
export function nondeterminismError(node: string, history: readonly string[], first: Answer, then: Answer) {
  const [one, other] = differingParts(first, then);
  const isIdOnly = isSameAnswer({ ...first, id: 0 }, { ...then, id: 0 });
  const why = isIdOnly
    ? "its id depends on a time, a random number or an address; leave such fields out of the fingerprint"
    : "it reads a clock or a random number, iterates over a hash table, or shares data between nodes";
  return new ImpureCodeError(`${node} is not deterministic: it answers differently when its inputs are replayed`, [
    ...historyLines("inputs", history),
    ...detailLines("first", one),
    ...detailLines("then", other),
    ...detailLines("why", why),
  ]);
}

export interface Observation {
  readonly history: readonly string[];
  readonly answer: Answer;
}

const mergeCauses: Readonly<Record<Identity, { readonly because: string; readonly fix: string }>> = {
  id: { because: "they have the same id", fix: "the id must cover everything that affects the node's behaviour" },
  shows: { because: "they show the same", fix: "identify the node's states by a fingerprint or by their history" },
  history: { because: "an input was reported as `unchanged`", fix: "report that only if the input changes nothing" },
};

/** The error for two histories that were merged, and whose answers to the same last input differ. */
export function mergeError(node: string, { identity, assumption }: Greeting, kept: Observation, merged: Observation) {
  const [one, other] = differingParts(kept.answer, merged.answer);
  const { because, fix } = mergeCauses[identity];
  return new ImpureCodeError(
    `${node} behaves differently in two states that were merged${assumption === undefined ? ` because ${because}` : ""}`,
    [
      ...historyLines("after", kept.history),
      ...detailLines("gives", one),
      ...historyLines("after", merged.history),
      ...detailLines("gives", other),
      ...(assumption === undefined ? detailLines("fix", fix) : detailLines("assumed", assumption)),
    ],
  );
}
