/**
 * The calls of a saved test, as a list of texts:
 *
 *     broker.reserve {"w":1}            a call, with its process and arguments
 *     +0.25ms broker.reserve {"w":2}    starts that long after the previous call, without waiting for it
 *     +after broker.kick {}             starts when the previous call has returned, while an earlier one may still run
 *     +before3 broker.kick {}           starts while the previous call waits before its third file operation; also `+after3`
 *     +write2 broker.restart {}         the same before its second write
 *     broker.restart {} !write2 !40ms   a start is killed before its second write, and the next one after 40 ms
 *     ~broker.kick {}                   `shows` is not called after it and its partners
 *     ~start                            `shows` is not called after `start`
 *     no unknown outcome                an unknown outcome fails if it repeats without a fault
 *     120 times                         how often to make all the calls, if the failure depends on timing
 *
 * The format `lockstep/calls/1` has only the first kind. Version 2 adds the next two, `~` before a call, and `times`.
 * Version 3 adds `~start` and `no unknown outcome`, and version 4 the rest.
 */
import type { State, Value } from "../../checker/interpreter/index.ts";
import { ConversionError } from "../../traces/logs/index.ts";
import { Values } from "../compare/index.ts";
import type { HandledAction } from "./binding.ts";
import { actorsOf, type Call, type Calls, fieldsOf, isSuccession, membersOf, type Partner } from "./calls.ts";
import type { FilePoint } from "./owned-server.ts";

/** How the calls are to be made and judged. */
export interface SavedSettings {
  readonly skipsFirstShows: boolean;
  readonly needsKnownOutcomes: boolean;
  readonly runs: number | undefined;
}

/** Returns what a text can mean in a state, which is nothing if the model or the definition has changed. */
type Meanings = (state: State) => readonly Call[];

export interface SavedCalls extends SavedSettings {
  readonly steps: readonly { readonly text: string; readonly meaningsIn: Meanings }[];
}

const [unshownStart, knownOutcomes] = ["~start", "no unknown outcome"];
const moment = String.raw`\d+(?:\.\d+)?ms|(?:before|after|write)[1-9]\d*`;

const momentText = (at: FilePoint | number): string =>
  typeof at === "number" ? `${Number(at.toFixed(2))}ms` : `${at.kind}${at.number}`;

function readMoment(text: string): FilePoint | number {
  const [, kind, number] = /^([a-z]*)([\d.]+)/.exec(text)!;
  return kind ? { kind: kind as FilePoint["kind"], number: Number(number) } : Number(number);
}

const nameOf = ({ action }: HandledAction, self: string | undefined): string =>
  self === undefined ? action.name : `${self}.${action.name}`;

const textOf = ({ handled, self, args, killedAt = [] }: Call): string =>
  [
    nameOf(handled, self),
    JSON.stringify(new Values().writeFields(fieldsOf(handled), args)),
    ...killedAt.map((at) => `!${momentText(at)}`),
  ].join(" ");

const partnerText = ({ call, delay }: Partner): string =>
  `+${delay === "after" ? delay : momentText(delay)} ${textOf(call)}`;

export const savedTexts = (
  calls: readonly Call[],
  { skipsFirstShows, needsKnownOutcomes, runs }: SavedSettings,
): readonly string[] => [
  ...(skipsFirstShows ? [unshownStart] : []),
  ...calls.flatMap((call) => [
    `${call.skipsShows ? "~" : ""}${textOf(call)}`,
    ...(call.partners ?? []).map(partnerText),
  ]),
  ...(needsKnownOutcomes ? [knownOutcomes] : []),
  ...(runs === undefined ? [] : [`${runs} times`]),
];

export const savedRunsIn = (texts: readonly string[]): number | undefined =>
  Number(/^([1-9]\d*) times$/.exec(texts.at(-1) ?? "")?.[1]) || undefined;

export function readSavedCalls(texts: readonly string[], calls: Calls): SavedCalls {
  const runs = savedRunsIn(texts);
  const steps: SavedCalls["steps"][number][] = [];
  for (const text of runs ? texts.slice(0, -1) : texts) {
    if (text === unshownStart || text === knownOutcomes) continue;
    const [, start, rest] = new RegExp(`^\\+(after|${moment}) (.*)$`, "s").exec(text) ?? [];
    const first = rest === undefined ? undefined : steps.pop();
    if (!first) {
      const meanings = meaningsOf(text.replace(/^~/, ""), calls);
      const skipping: Meanings = (state) => meanings(state).map((call) => ({ ...call, skipsShows: true }));
      steps.push({ text, meaningsIn: text.startsWith("~") ? skipping : meanings });
      continue;
    }
    const [delay, partners] = [start === "after" ? start : readMoment(start!), meaningsOf(rest!, calls)] as const;
    const meaningsIn: Meanings = (state) =>
      first.meaningsIn(state).flatMap((one) =>
        partners(state)
          .map((call): Call => ({ ...one, partners: [...(one.partners ?? []), { call, delay }] }))
          .filter((call) => isSuccession(call) || membersOf(call).every(({ handled }) => handled.mayOverlap)),
      );
    steps.push({ text: `${first.text} ${text}`, meaningsIn });
  }
  return {
    steps,
    skipsFirstShows: texts.includes(unshownStart),
    needsKnownOutcomes: texts.includes(knownOutcomes),
    runs,
  };
}

/**
 * A text can mean several calls. The faults `crash` and `restart` both have an action `restart`, and a parameter that the
 * text lacks may have any value.
 */
function meaningsOf(text: string, calls: Calls): Meanings {
  const [, name, data, kills] = new RegExp(`^(\\S+) (\\{.*\\})((?: !(?:${moment}))*)$`, "s").exec(text) ?? [];
  const killedAt = kills ? kills.split(" !").slice(1).map(readMoment) : undefined;
  const partial = calls.handled.flatMap((handled) =>
    actorsOf(handled).flatMap((self) => {
      const given = nameOf(handled, self) === name && argumentsIn(data!, handled);
      return given ? { call: { handled, self, args: [], ...(killedAt && { killedAt }) }, given } : [];
    }),
  );
  return (state) => partial.flatMap(({ call, given }) => calls.completions(call, given, state));
}

function argumentsIn(json: string, handled: HandledAction): readonly (Value | undefined)[] | undefined {
  try {
    const data: object = JSON.parse(json);
    const present = fieldsOf(handled).filter(({ name }) => Object.hasOwn(data, name));
    const values = new Values().readFields(present, data);
    return fieldsOf(handled).map((field) => (present.includes(field) ? values.get(present.indexOf(field)) : undefined));
  } catch (error) {
    if (error instanceof ConversionError || error instanceof SyntaxError) return undefined;
    throw error;
  }
}
