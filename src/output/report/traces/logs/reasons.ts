/** Formats the reasons why a model cannot take a logged event, without the parts of its state that play no role. */

import type { Machine, Value } from "../../../../checker/interpreter/index.ts";
import { type BlockedEvent, brokenRules, refusalLines } from "../../../../traces/logs/index.ts";
import { formatLocation as placeText } from "../../text/diagnostics.ts";
import { crop, pad, wrap } from "../../text/width.ts";

const maxValueLength = 400;

/** Formats a value, cut to a few lines. */
export const shownValue = (machine: Machine, value: Value): string => cropped(machine.show(value));

const cropped = (text: string): string => crop(text.slice(0, 2 * maxValueLength), maxValueLength);

const maxNamesShown = 4;

/** Says which logged values the symmetric members in some lines stand for: `o3 is "7f3a…" in the log`. */
export function loggedNameLines(lines: readonly string[], names: ReadonlyMap<string, string>): readonly string[] {
  return [...new Set(lines.join(" ").match(/\w+/g))]
    .filter((word) => names.has(word) && names.get(word) !== `"${word}"`)
    .slice(0, maxNamesShown)
    .map((member) => `    ${member} is ${cropped(names.get(member)!)} in the log`);
}

/** Formats the reasons why no step of the model explains an event. */
export function reasonLines(
  { problem, nearest, refusals, mismatches }: Pick<BlockedEvent, "problem" | "nearest" | "refusals" | "mismatches">,
  machine: Machine,
  width: number,
): readonly string[] {
  const lines: string[] = [];
  const addLines = (text: string) => lines.push(...wrap(text, width - 4).map((line) => `    ${line}`));
  if (problem !== undefined) addLines(problem);
  if (nearest) {
    addLines(`The model has no ${nearest.logged}. Closest matches:`);
    for (const text of nearest.model) addLines(`  ${text}`);
  }
  for (const refusal of refusals) {
    const [reason, ...values] = refusalLines(refusal, (value) => shownValue(machine, value));
    for (const line of [`${reason}    ${placeText(refusal.span)}`, ...values]) addLines(line);
  }
  for (const text of brokenRules({ refusals, mismatches }, machine.model)) addLines(text);
  for (const { differences } of mismatches) {
    addLines(
      mismatches.length > 1
        ? "The model can take a similar step, but the values differ:"
        : "The model can take this step, but the values differ:",
    );
    const widest = Math.max(...differences.map(({ name }) => name.length), 8);
    for (const { name, when, ...values } of differences) {
      const [logged, model] = withoutCommonStart(values.logged, values.model).map(cropped);
      const named = pad(when === "before" ? `${name}, before` : name, widest);
      const rows = [`  ${named}  log    ${logged}`, `  ${" ".repeat(named.length)}  model  ${model}`];
      for (const row of rows) lines.push(...wrap(row, width - 4).map((line) => `    ${line}`));
    }
  }
  return lines;
}

/** Elides the start of two values if it is equal and long, as in two logs that differ only in their last entries. */
function withoutCommonStart(one: string, other: string): readonly [string, string] {
  const [minElided, context] = [300, 40];
  let common = 0;
  while (common < one.length && one[common] === other[common]) common++;
  const start = one.lastIndexOf(" ", common - context);
  return start < minElided ? [one, other] : [`…${one.slice(start)}`, `…${other.slice(start)}`];
}
