/** The wording of what a definition claims besides conformance, shared by `compare` and `simulate`. */
import type { Checked } from "../../checks/checked.ts";
import type { Verbosity } from "../../summary/facts.ts";
import { plural } from "../../text/numbers.ts";

const prefix = "final output: ";

export const outputCheckName = (name: string): string => `${prefix}${name}`;

const definitionClaim = /^(satisfies its|reaches its|responds to|is linearizable)/;

/** Names those that hold: `satisfies its contract`, `reaches its goal`, `2 checks of the final output`. */
export function claimFacts(checks: readonly Checked[], { verbose }: Verbosity): readonly string[] {
  const names = [...new Set(checks.flatMap(({ name, verdict }) => (verdict === "holds" ? name : [])))];
  const outputs = names.filter((name) => name.startsWith(prefix));
  return [
    ...names.filter((name) => definitionClaim.test(name)).map((name) => name.replace(" in simulated runs", "")),
    ...(outputs.length > 1 && !verbose ? [`${plural(outputs.length, "check")} of the final output`] : outputs),
  ];
}

/** The same in one short fact, for the verdict of several searches: `contract, goal, final output`. */
export function briefClaimFacts(checks: readonly Checked[]): readonly string[] {
  const names = claimFacts(checks, { verbose: true }).map((name) =>
    name.startsWith(prefix) ? "final output" : name.replace(/^(satisfies|reaches) its /, ""),
  );
  return names.length > 0 ? [[...new Set(names)].join(", ")] : [];
}
