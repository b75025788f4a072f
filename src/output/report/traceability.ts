/**
 * The traceability table, which links the literature to verdicts: each axiom of a theory, its citations, and its
 * verdict in each model that claims to satisfy the theory. This file defines the data and formats it for the terminal;
 * `traceability-formats.ts` has Markdown, HTML and JSON.
 */

import type { AxiomVerdict } from "../../checker/driver/index.ts";
import type { Citation } from "../../language/ir/index.ts";
import { type Checked, type Omission, omissions } from "./checks/checked.ts";
import { outcomeCell } from "./checks/conclusion.ts";
import { omissionFacts } from "./summary/facts.ts";
import { plural } from "./text/numbers.ts";
import type { Paint } from "./text/paint.ts";
import { displayWidth, pad, wrap } from "./text/width.ts";

/** The verdict for one axiom in one model. */
export interface Claim {
  readonly model: string;
  readonly path: string;
  readonly config: string;
  /** The parameters, fault budgets and bounds of the check. */
  readonly within: string;
  readonly verdict: AxiomVerdict;
}

export interface TracedAxiom {
  readonly name: string;
  readonly form: "axiom" | "step axiom";
  readonly line: number;
  /** The axiom's own citations, or those of its theory if it has none. */
  readonly cites: readonly Citation[];
  readonly claims: readonly Claim[];
}

/** A configuration that was checked, or the reason why no such configuration can exist. */
export type Example =
  | { readonly model: string; readonly file: string; readonly config: string }
  | { readonly because: string };

export interface TracedTheory {
  readonly name: string;
  readonly path: string;
  readonly line: number;
  readonly cites: readonly Citation[];
  /** A configuration that satisfies all axioms at once. */
  readonly satisfiedBy?: Example;
  readonly violatedBy?: Example;
  /** Other models that claim the theory but were not checked. */
  readonly skipped: readonly string[];
  /** The configurations that the same options would check in the models' own files, but the table does not. */
  readonly unchecked?: readonly { readonly model: string; readonly configs: readonly string[] }[];
  readonly axioms: readonly TracedAxiom[];
}

const nameOf = ({ model, config }: Pick<Claim, "model" | "config">): string =>
  config === "default" ? model : `${model} (${config})`;

/** Returns an item for each model and configuration that the theory's row leaves out. */
export function omissionsOfTheory({
  name: suite,
  path: file,
  skipped,
  unchecked = [],
}: TracedTheory): readonly Checked[] {
  const item = (label: string, reason: string): Omission => [`the axioms in ${label}`, reason, { label }];
  return omissions({ suite, file }, [
    ...skipped.map((model) => item(model, "needs --all")),
    ...unchecked.flatMap(({ model, configs }) =>
      configs.map((config) => item(`${model} (${config})`, "needs --all on the models")),
    ),
  ]);
}

/** Returns the lines that describe the theory as a whole. */
export function exampleLines(theory: TracedTheory): readonly string[] {
  const text = (example: Example | undefined) =>
    !example ? "no model yet" : "because" in example ? `no model: ${example.because}` : nameOf(example);
  const others = omissionFacts(omissionsOfTheory(theory), { verbose: true }).map((fact) => `left out: ${fact}`);
  return [`satisfied by ${text(theory.satisfiedBy)}`, `violated by ${text(theory.violatedBy)}`, ...others];
}

export const citationText = ({ texts }: Citation): string => texts.join(" · ");

/**
 * Formats a group, for example `Paxos, Raft`, `PaxosProposeValue: violated in 7 steps, as expected` or `Raft excepted:
 * elections may fail forever`.
 */
export function groupText({ models, claim }: ClaimGroup): string {
  const names = models.join(", ");
  if (claim.verdict.kind === "holds") return names;
  return claim.verdict.kind === "excepted" || claim.verdict.kind === "trivial"
    ? `${names} ${claimText(claim, models.length)}`
    : `${names}: ${claimText(claim)}`;
}

/** Formats the verdict of `count` models, for example `holds`, `violated in 7 steps, as expected` or `excepted: …`. */
export function claimText({ verdict }: Claim, count = 1): string {
  switch (verdict.kind) {
    case "holds":
      return count > 1 ? "hold" : "holds";
    case "trivial":
      return count > 1
        ? "hold trivially: with these mappings of its symbols, no state can make it false"
        : "holds trivially: with this mapping of its symbols, no state can make it false";
    case "stale":
      return "holds, but is expected to be violated";
    case "unchecked":
      return outcomeCell({ verdict: "not requested", reason: "`checks` leaves it out" });
    case "violated": {
      const steps = verdict.steps === undefined ? "" : ` in ${plural(verdict.steps, "step")}`;
      if (verdict.alongWith) return `violated${steps}, where ${verdict.alongWith.join(" or ")} is expected to fail`;
      return `violated${steps}${verdict.expected ? ", as expected" : ""}`;
    }
    case "excepted":
      return `excepted: ${verdict.because}`;
    case "unclaimed":
      return "not claimed";
    case "error":
      return `${verdict.rule === "assertion" ? "failed assertion" : "model error"}: ${verdict.message}`;
    case "undecided":
      return "undecided";
  }
}

/** Models that share a verdict. Models that do not claim the axiom are omitted. */
interface ClaimGroup {
  readonly models: readonly string[];
  readonly claim: Claim;
}

export function byVerdict(claims: readonly Claim[]): readonly ClaimGroup[] {
  const groups = new Map<string, { readonly models: string[]; readonly claim: Claim }>();
  for (const claim of claims) {
    if (claim.verdict.kind === "unclaimed") continue;
    const group = groups.get(claimText(claim));
    if (group) group.models.push(nameOf(claim));
    else groups.set(claimText(claim), { models: [nameOf(claim)], claim });
  }
  return [...groups.values()];
}

export function traceabilityText(theories: readonly TracedTheory[], paint: Paint, width: number): string {
  return theories.map((theory) => theoryText(theory, paint, width)).join("\n\n");
}

function theoryText(theory: TracedTheory, paint: Paint, width: number): string {
  const lines = [`${paint.strong(theory.name)}    ${paint.faint(`${theory.path}:${theory.line}`)}`];
  for (const citation of theory.cites)
    lines.push(...wrap(`  cites  ${citationText(citation)}`, width, "         ").map((line) => paint.faint(line)));
  lines.push(
    ...exampleLines(theory)
      .flatMap((line) => wrap(line, width - 2, "  "))
      .map((line) => `  ${line}`),
  );
  const column = Math.max(...theory.axioms.map(({ name }) => displayWidth(name)));
  for (const axiom of theory.axioms) {
    const groups = byVerdict(axiom.claims);
    const indent = " ".repeat(column + 6);
    if (groups.length === 0) lines.push(`  ${pad(axiom.name, column)}  ${paint.faint("– no model yet")}`);
    for (const [at, group] of groups.entries()) {
      const mark = markOf(group.claim);
      const [first = "", ...rest] = wrap(groupText(group), Math.max(20, width - column - 6));
      lines.push(`  ${pad(at === 0 ? axiom.name : "", column)}  ${colourOf(group.claim, paint)(mark)} ${first}`);
      lines.push(...rest.map((line) => indent + line));
    }
  }
  return lines.join("\n");
}

/** Returns the symbol for a verdict, so that colour is never the only indication. */
export function markOf({ verdict }: Claim): string {
  switch (verdict.kind) {
    case "holds":
      return "✓";
    case "violated":
    case "error":
    case "stale":
      return "✗";
    case "undecided":
      return "?";
    default:
      return "–";
  }
}

function colourOf({ verdict }: Claim, paint: Paint): (text: string) => string {
  switch (verdict.kind) {
    case "holds":
      return paint.good;
    case "violated":
      return verdict.expected ? paint.warning : paint.bad;
    case "error":
    case "stale":
      return paint.bad;
    case "undecided":
      return paint.warning;
    default:
      return paint.faint;
  }
}
