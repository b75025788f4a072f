/**
 * What came of holding anybody's code against a model, for people and for programs: the card of the first step that the model can't
 * do, how much was compared, within which bounds, and what was left out.
 */

import type { Model } from "../../ir/index.ts";
import type { PartingAccount } from "../../lockstep/index.ts";
import type { Diagnostic } from "../../source/index.ts";
import type { Conclusion } from "../checks/conclusion.ts";
import { duration, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";
import { wrap } from "../text/width.ts";
import { jsonDocument } from "../verdict/json.ts";
import { within } from "../verdict/verdict-line.ts";
import { partingCard } from "./parting.ts";

export interface ComparisonResult {
  /** `my-lock`, or the processes that have code: `Server`. */
  readonly code: string;
  readonly model: Model;
  /** `Lock`, `Lock (crashes)`. */
  readonly name: string;
  readonly file: string;
  readonly configuration: string;
  readonly kind: "holds" | "violated" | "inconclusive";
  /** What ended the search before everything was compared. */
  readonly limit?: string;
  readonly figures: {
    readonly pairs: number;
    readonly steps: number;
    readonly cut: number;
    readonly unsent: number;
    readonly never: readonly string[];
    readonly isNarrowed: boolean;
  };
  readonly account?: PartingAccount;
  readonly seconds?: number;
  /** The command that shows this again. */
  readonly again?: string;
}

/** What it says, before that is laid out. The first note has the figures. */
export function comparisonWords(result: ComparisonResult) {
  const { model, name, code, figures } = result;
  const bounds = within(model, { cut: figures.cut });
  const verdict = `${code} against ${name}${bounds === "" ? "" : ` for ${bounds}`}: ${verdictOf(result)}`;
  return { verdict, notes: notesOf(result) };
}

export function comparisonText(result: ComparisonResult, paint: Paint, width: number): string {
  const { account, kind } = result;
  const mark = { holds: paint.good("✓"), violated: paint.bad("✗"), inconclusive: paint.warning("?") }[kind];
  const { verdict, notes } = comparisonWords(result);
  return [
    ...(account ? partingCard(account, result, paint, width) : []),
    ...wrap(verdict, width - 2).map((line, at) => `${at === 0 ? mark : " "} ${line}`),
    ...notes.flatMap((note) => wrap(note, width - 4, "  ").map((line) => `  ${paint.faint(line)}`)),
  ].join("\n");
}

const lapses: Readonly<Record<PartingAccount["kind"], string>> = {
  model: "does what it can't",
  contract: "does not keep its contract",
  goal: "does not come to its goal",
  call: "can't be compared",
};

function verdictOf({ kind, account, limit }: ComparisonResult): string {
  if (account) return lapses[account.kind];
  if (kind === "inconclusive") return `inconclusive: ${limit}; nothing bad found so far`;
  return `does only what it can${limit === undefined ? "" : `, as far as was looked: ${limit}`}`;
}

function notesOf({ kind, figures, seconds, model }: ComparisonResult): readonly string[] {
  const { pairs, steps, unsent, never } = figures;
  const time = seconds === undefined ? [] : [duration(seconds)];
  const compared = [plural(pairs, "pair"), `${plural(steps, "step")} of the code`, ...time].join(" · ");
  if (kind === "violated") return [compared];
  const isLossy = model.faults.some((fault) => fault.kind === "loss" && fault.total !== 0);
  const why = isLossy ? "the model may lose no more messages" : "the model has no `fault loss`";
  const crashes = `${plural(unsent, "crash", "crashes")} between a write and a message: ${why}`;
  return [
    compared,
    ...(figures.isNarrowed ? ["not compared: states of these sizes that `within` of the definition leaves out"] : []),
    ...(unsent === 0 ? [] : [`not compared: ${crashes}`]),
    ...(never.length === 0 ? [] : [`never taken by the code: ${never.join(", ")}`]),
  ];
}

/** `{schema, exit, results, diagnostics}`, as for every checking command. */
export function comparisonJson(
  result: ComparisonResult | undefined,
  diagnostics: readonly Diagnostic[],
  conclusion: Conclusion,
): string {
  return jsonDocument([], diagnostics, conclusion, result ? { lockstep: described(result) } : {});
}

function described(result: ComparisonResult): Readonly<Record<string, unknown>> {
  const { code, file, model, configuration, kind, limit, figures, seconds = 0, account } = result;
  const { pairs, steps, cut, unsent, never } = figures;
  return {
    code,
    file,
    model: model.name,
    config: configuration,
    verdict: kind,
    ...(limit === undefined ? {} : { limit }),
    ...{ pairs, steps, cut, unsent, never },
    ...(figures.isNarrowed ? { narrowed: true } : {}),
    seconds: Math.round(seconds * 1000) / 1000,
    within: within(model, { cut }),
    ...(account ? { violation: account } : {}),
  };
}
