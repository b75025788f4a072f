/** Words the parts that a check has not exercised, for every command. */
import { type Diagnostic, severityOf } from "../../../base/source/index.ts";
import { groupBy, type WrittenPart } from "../../../base/support/index.ts";
import { firstItems } from "../text/lists.ts";
import type { Omission } from "./checked.ts";

const titles: Readonly<Record<WrittenPart["kind"], string>> = {
  action: "never taken",
  claim: "never reached",
  message: "never received",
  fault: "never occurred",
  premise: "never true",
  property: "vacuous, or cannot be false",
  timer: "never fired",
  timeout: "never fired during its call",
  listener: "never called",
};

/** More names than this need `--verbose`. */
const maxNames = 12;

/** One for each kind: `never taken: erase, on Clear`. */
export function unexercisedFacts(parts: readonly WrittenPart[], mostNames = Infinity): readonly string[] {
  const unexercised = parts.filter(({ status }) => status !== "exercised");
  return Array.from(
    groupBy(unexercised, ({ kind }) => kind),
    ([kind, alike]) =>
      `${titles[kind]}: ${firstItems([...new Set(alike.map(({ name }) => name))], mostNames).join(" ")}`,
  );
}

/** The items for the row `left out`, and for `notChecked`. */
export const accountOmissions = (parts: readonly WrittenPart[]): readonly Omission[] =>
  Array.from(
    groupBy(
      parts.filter(({ status }) => status === "left out"),
      ({ kind }) => kind,
    ),
    ([kind, alike]): Omission => [
      `each ${kind} that was not exercised`,
      unexercisedFacts(alike)[0]!,
      { isNote: true, summary: { reason: unexercisedFacts(alike, maxNames)[0]!, isNote: true } },
    ],
  );

/** Whether a message about a model only names a part for that row, so that it need not be printed too. */
export const isLeftOutPart = (message: Diagnostic): boolean => !!message.part && severityOf(message) === "note";

/** A sample lists the actions that it has not taken, and does not fail for them. */
export const untakenOmissions = (actions: readonly string[] = []): readonly Omission[] =>
  accountOmissions(actions.map((name) => ({ kind: "action", name, status: "left out" })));
