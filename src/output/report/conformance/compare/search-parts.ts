/** What a search of code has done with the actions and the claims of its model. */
import { acceptEntryOf, isMissing, type WrittenPart } from "../../../../base/support/index.ts";
import type { ProtocolWarning } from "../../../../conformance/compare/index.ts";
import { unexercisedFacts } from "../../checks/account.ts";
import type { ComparisonResult } from "./comparison.ts";
import { raiseAdvice } from "./search-extent.ts";

/** A part can be missing only after a finished search or tour. A known failure hides what lies behind it. */
export function partsOfSearch({ statistics, system, asked, design }: ComparisonResult): readonly WrittenPart[] {
  const { taken, never, claims, isComplete } = statistics;
  const isWhole =
    isComplete && !asked.isReplay && (!system || (system.coverage.method === "tours" && !system.known[0]));
  const listed = (kind: WrittenPart["kind"], status: WrittenPart["status"], names: readonly string[] = []) =>
    names.map((name): WrittenPart => ({ kind, name, status: status === "missing" && !isWhole ? "left out" : status }));
  const { reached, unreached = [], undecided = [], unobservable = [] } = claims ?? {};
  return [
    ...listed("action", "exercised", taken),
    ...listed("action", "missing", never),
    ...listed("claim", "exercised", reached),
    ...listed("claim", "missing", [...unreached, ...undecided.filter((name) => !unobservable.includes(name))]),
    ...listed("claim", "left out", unobservable),
    ...listed(
      "property",
      "exercised",
      design?.properties.filter((name) => !design.untested?.includes(name)),
    ),
    ...listed("property", "left out", design?.untested),
  ];
}

/** One warning for all missing parts, with an entry of `accept` for each. */
export function missingPartsWarnings(
  parts: readonly WrittenPart[],
  { model, cutShort, asked }: ComparisonResult,
): readonly (ProtocolWarning & { readonly entries: readonly string[] })[] {
  const missing = parts.filter(isMissing);
  if (missing.length === 0) return [];
  const bounds = cutShort ? `; if a bound stops the code too early, ${raiseAdvice(cutShort, asked.syntax)}` : "";
  return [
    {
      rule: "never-exercised",
      message: `the code does less than ${model.name}; ${unexercisedFacts(missing).join("; ")}`,
      hint: `look for a missing feature, or a request with another name than its action${bounds}`,
      entries: missing.map(acceptEntryOf),
    },
  ];
}
