/**
 * Reports how far a lock-step search got within its bounds: which bound cut how many steps, which `reachable` claims the
 * code reached, and which bound to raise if the search is too shallow to mean anything.
 */

import { type OptionSyntax, valueText } from "../../../../base/options/index.ts";
import { settingsByFlag } from "../../../../checker/driver/index.ts";
import type {
  Bound,
  ComparisonOutcome,
  RaisedSettings,
  SearchStatistics,
} from "../../../../conformance/compare/index.ts";
import { printable } from "../../text/escape.ts";

/** How far a lock-step search got within its bounds. */
export interface SearchExtent {
  /** The bounds that cut steps, starting with the one that cut the most. Their `steps` add up to `cut`. */
  readonly cutBy: readonly {
    /** A parameter with its value, such as `MaxTerm = 2`, or else the source text and line of the bound. */
    readonly bound: string;
    /** The names of the parameters or fault budgets that set the bound. */
    readonly parameters: readonly string[];
    readonly steps: number;
  }[];
  /** The networks whose `overflow drop` or `block` affected a send, or that refused a duplicate. Absent if none did. */
  readonly fullNetworks?: readonly {
    /** The parameter that sets the capacity, with its value, such as `InFlight = 2`, or else the network's text and line. */
    readonly bound: string;
    /** The names of the parameters that set the capacity. */
    readonly parameters: readonly string[];
    /** `error` stands for a network without an `overflow` clause, whose capacity refused a duplicate. */
    readonly overflow: "drop" | "block" | "error";
    /** The position among the model's networks, from 1. */
    readonly network: number;
  }[];
  /**
   * The model's `reachable` claims, by whether the code reached them. A claim that reads ghosts or uses `old` may remain
   * undecided. Absent for a replay, and if a violation or a limit stopped the search.
   */
  readonly reachable?: {
    readonly reached: readonly string[];
    readonly unreached: readonly string[];
    readonly undecided: readonly string[];
  };
}

/** The first bound that has cut a step of a search in which the code did less than the model. */
export interface CutShort {
  readonly bound: Bound;
  /** Values that let that step through, if any were found. */
  readonly settings?: RaisedSettings | undefined;
}

/** Combines the extents of one or more searches. A claim is reached if any of them reaches it, or it is `alsoReached`. */
export function extentOf(searches: readonly SearchStatistics[], alsoReached: readonly string[] = []): SearchExtent {
  const byText = new Map<string, SearchExtent["cutBy"][number]>();
  for (const { bound, steps } of searches.flatMap(({ cutBy }) => cutBy))
    byText.set(bound.text, {
      bound: bound.text,
      parameters: bound.settings.map(({ name }) => name),
      steps: steps + (byText.get(bound.text)?.steps ?? 0),
    });
  const cutBy = [...byText.values()].sort((a, b) => b.steps - a.steps);
  const full = searches.flatMap(({ fullNetworks = [] }) => fullNetworks);
  const fullNetworks = [...new Map(full.map((one) => [`${one.network} ${one.bound}`, one])).values()];
  const bounds = { cutBy, ...(fullNetworks.length > 0 && { fullNetworks }) };
  if (!searches.every(({ claims }) => claims)) return bounds;
  const listed = (list: "reached" | "unreached" | "undecided", except: readonly string[]) =>
    [...new Set(searches.flatMap(({ claims }) => claims![list]))].filter((name) => !except.includes(name));
  const reached = [...new Set([...listed("reached", []), ...alsoReached])];
  const undecided = listed("undecided", reached);
  return { ...bounds, reachable: { reached, unreached: listed("unreached", [...reached, ...undecided]), undecided } };
}

export function growthAdvice({ growing = [] }: ComparisonOutcome): readonly string[] {
  if (growing.length === 0) return [];
  const fields = growing.map(
    ({ process, field, first, last }) =>
      `\`${field}\` of ${process} (from ${JSON.stringify(first)} to ${JSON.stringify(last)})`,
  );
  return [
    `still growing: ${printable(fields.join(", "))}`,
    "a field without a limit keeps the search from ending; bound it, leave it out of the state, or use a definition with `system` (`lockstep explain code/system`)",
  ];
}

/** `syntax` is that in which the user gives settings. */
export const raiseAdvice = ({ bound, settings }: CutShort, syntax: OptionSyntax): string =>
  settings
    ? `raise ${Object.keys(settings).join(" and ")} with \`${settingsText(settings, syntax)}\``
    : `${bound.settings.length > 0 ? "raise" : "relax"} ${bound.text}`;

function settingsText(settings: RaisedSettings, syntax: OptionSyntax): string {
  if (syntax !== "flags") return `set: ${valueText(settings)}`;
  const { set, fault } = settingsByFlag(Object.entries(settings).map(([name, value]) => `${name}=${value}`));
  return [...set.map((text) => `--set ${text}`), ...fault.map((text) => `--fault ${text}`)].join(" ");
}

/** The `raise` field of the JSON report and of the library's error. */
export const raiseFieldOf = ({ bound, settings }: CutShort) => ({
  bound: bound.text,
  ...(settings && { set: settings }),
});
