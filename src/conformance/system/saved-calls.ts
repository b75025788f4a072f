/**
 * The calls of a saved test, as a list of texts:
 *
 *     broker.reserve {"w":1}          a call, with its process and arguments
 *     +0.25ms broker.reserve {"w":2}  starts that long after the previous call, without waiting for it
 *     +after broker.kick {}           starts when the previous call has returned, while an earlier one may still run
 *     ~broker.kick {}                 `shows` is not called after it and its partners
 *     ~start                          `shows` is not called after `start`
 *     no unknown outcome              an unknown outcome fails if it repeats without a fault
 *     120 times                       how often to make all the calls, if the failure depends on timing
 *
 * The format `lockstep/calls/1` has only the first kind, and `lockstep/calls/2` lacks `~start` and `no unknown outcome`.
 */
import { ConversionError } from "../../traces/logs/index.ts";
import { Values } from "../compare/index.ts";
import type { HandledAction } from "./binding.ts";
import { actorsOf, type Call, fieldsOf, isSuccession, membersOf, type Partner } from "./calls.ts";

/** How the calls are to be made and judged. */
export interface SavedSettings {
  readonly skipsFirstShows: boolean;
  readonly needsKnownOutcomes: boolean;
  readonly runs: number | undefined;
}

export interface SavedCalls extends SavedSettings {
  /** What each step can mean, which is nothing if the model or the definition has changed. */
  readonly steps: readonly { readonly text: string; readonly meanings: readonly Call[] }[];
}

const [unshownStart, knownOutcomes] = ["~start", "no unknown outcome"];

const nameOf = ({ action }: HandledAction, self: string | undefined): string =>
  self === undefined ? action.name : `${self}.${action.name}`;

const textOf = ({ handled, self, args }: Call): string =>
  `${nameOf(handled, self)} ${JSON.stringify(new Values().writeFields(fieldsOf(handled), args))}`;

const partnerText = ({ call, delay }: Partner): string =>
  `+${delay === "after" ? delay : `${Number(delay.toFixed(2))}ms`} ${textOf(call)}`;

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

export function readSavedCalls(texts: readonly string[], handled: readonly HandledAction[]): SavedCalls {
  const runs = /^([1-9]\d*) times$/.exec(texts.at(-1) ?? "")?.[1];
  const steps: SavedCalls["steps"][number][] = [];
  for (const text of runs ? texts.slice(0, -1) : texts) {
    if (text === unshownStart || text === knownOutcomes) continue;
    const [, after, milliseconds, rest] = /^\+(?:(after)|(\d+(?:\.\d+)?)ms) (.*)$/s.exec(text) ?? [];
    const first = rest === undefined ? undefined : steps.pop();
    if (!first) {
      const meanings = meaningsOf(text.replace(/^~/, ""), handled);
      steps.push({
        text,
        meanings: text.startsWith("~") ? meanings.map((call) => ({ ...call, skipsShows: true })) : meanings,
      });
      continue;
    }
    const delay = after ? "after" : Number(milliseconds);
    const meanings = first.meanings.flatMap((one) =>
      meaningsOf(rest!, handled)
        .map((call): Call => ({ ...one, partners: [...(one.partners ?? []), { call, delay }] }))
        .filter((call) => isSuccession(call) || membersOf(call).every(({ handled }) => handled.mayOverlap)),
    );
    steps.push({ text: `${first.text} ${text}`, meanings });
  }
  return {
    steps,
    skipsFirstShows: texts.includes(unshownStart),
    needsKnownOutcomes: texts.includes(knownOutcomes),
    runs: runs ? Number(runs) : undefined,
  };
}

/** A text can mean several calls, since the faults `crash` and `restart` both have an action `restart`. */
function meaningsOf(text: string, all: readonly HandledAction[]): readonly Call[] {
  const [, name, data] = /^(\S+) (.*)$/s.exec(text) ?? [];
  try {
    return all.flatMap((handled) =>
      actorsOf(handled)
        .filter((self) => nameOf(handled, self) === name)
        .map((self) => ({ handled, self, args: [...new Values().readFields(fieldsOf(handled), JSON.parse(data!))] })),
    );
  } catch (error) {
    if (error instanceof ConversionError || error instanceof SyntaxError) return [];
    throw error;
  }
}
