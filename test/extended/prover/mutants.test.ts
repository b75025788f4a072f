/**
 * Mutates the model under each bundled proof. If a search of the default size, or of one next to it, finds a violation,
 * then the induction alone must not prove that claim.
 */
import { describe, expect, it } from "vitest";
import { libraryEnvironment } from "../../../src/api/environment.ts";
import { spanText } from "../../../src/base/source/index.ts";
import { Supervisor } from "../../../src/base/support/index.ts";
import { lower, lowerForProof, proofsOf } from "../../../src/language/ir/index.ts";
import type { Expression, Unit } from "../../../src/language/syntax/index.ts";
import { quickSearch, searchSize } from "../../../src/prover/driver/searches.ts";
import type { ProofJob, Values } from "../../../src/prover/index.ts";
import { Instances } from "../../../src/prover/induction/instances.ts";
import { programOf, settingsOf, unitOf } from "../../e2e/models/model.ts";
import { closeSolverAfterAll, induceAlone, proofJob } from "../../integration/prover/support.ts";
import { type Reduced, reductions } from "../models/necessity.ts";
import { bundledProofs, isProgressProof } from "./support.ts";

closeSolverAfterAll();

const conjunctsOf = (formula: Expression): readonly Expression[] =>
  formula.kind === "junction" && formula.operator === "and" ? formula.items : [formula];

/** The conjuncts of all guards, and of the conditions of `if` and `require` statements. */
function conditionsIn(node: unknown): readonly Expression[] {
  if (typeof node !== "object" || node === null) return [];
  const { kind, guard, condition } = node as { kind?: string; guard?: Expression; condition?: Expression };
  const own = guard ?? (kind === "require" || "elseIf" in node ? condition : undefined);
  const inner = Object.entries(node).flatMap(([key, item]) => (key === "span" ? [] : conditionsIn(item)));
  return [...(own ? conjunctsOf(own) : []), ...inner];
}

function withTrueFor<T>(condition: Expression, node: T): T {
  if (node === condition) return { kind: "boolean", value: true, span: condition.span } as T;
  if (Array.isArray(node)) return node.map((item) => withTrueFor(condition, item)) as T;
  if (typeof node !== "object" || node === null) return node;
  const entries = Object.entries(node).map(([key, item]) => [
    key,
    key === "span" ? item : withTrueFor(condition, item),
  ]);
  return Object.fromEntries(entries) as T;
}

/** Disabling an action only removes runs, so of the reductions only those that fix a variable can violate safety. */
const safetyMutantsOf = (unit: Unit): readonly Reduced[] => [
  ...reductions(unit).filter(({ what }) => what.endsWith(" fixed")),
  ...conditionsIn(unit.declarations).map((condition, at) => ({
    what: `without condition ${at + 1}, ${spanText(condition.span).replace(/\s+/g, " ")}`,
    unit: withTrueFor(condition, unit),
  })),
];

/** Progress can fail if an action is disabled, or a `fair` declaration is missing. */
const progressMutantsOf = (unit: Unit): readonly Reduced[] => [
  ...reductions(unit).filter(({ what }) => what.startsWith("without ")),
  ...unit.declarations
    .filter(({ kind }) => kind === "fair")
    .map((fair) => ({
      what: `without ${spanText(fair.span).replace(/\s+/g, " ")}`,
      unit: { ...unit, declarations: unit.declarations.filter((one) => one !== fair) },
    })),
];

/** Undefined if the mutant does not compile. */
function mutatedJob(path: string, config: string, unit: Unit): ProofJob | undefined {
  const program = programOf(path);
  const { settings, claims = [] } = proofsOf(unit).find(({ name }) => name === config)!;
  const ranks = new Map(claims.map(({ name, ranks = [] }) => [name, ranks]));
  const progress = (name: string) => ranks.get(name);
  const model = lowerForProof(program, unit, settings, { isFixed: () => true, progress }).value;
  const instantiate = (values: Values, largeSets: boolean) => {
    const sizes = settingsOf([...values].map((pair) => pair.join(" = ")).join(", "));
    return lower(program, unit, [...settings, ...sizes], { largeSets, progress }).value;
  };
  return model && { ...proofJob(path, { config }), model, instantiate };
}

async function violatedClaim(job: ProofJob) {
  const instances = new Instances(job.model);
  const { defaults } = instances;
  const neighbours = [-1, 1].flatMap((by) =>
    [...defaults].map(([name, value]) => new Map(defaults).set(name, value + by)),
  );
  const names = new Set(job.requested.map(({ name }) => name));
  for (const values of [defaults, ...neighbours].filter((one) => instances.isAllowed(one))) {
    const found = await searchSize(
      job,
      values,
      names,
      { ...quickSearch, seed: 0 },
      new Supervisor(libraryEnvironment(undefined)),
    );
    if (found?.violation) return found.violation.claim;
  }
  return undefined;
}

describe.each(bundledProofs.map(({ path, config }) => [path, config]))("%s (%s)", (path, config) => {
  const mutantsOf = isProgressProof(path) ? progressMutantsOf : safetyMutantsOf;
  for (const { what, unit } of mutantsOf(unitOf(path)))
    it(`${what}: what a search rejects is not proved`, async ({ skip }) => {
      const job = mutatedJob(path, config, unit);
      const claim = job && (await violatedClaim(job));
      if (!job || !claim) return skip(job ? "no small search rejects it" : "it does not compile");
      let statuses = await induceAlone({ ...job, requested: [claim] });
      // A model error that is not in a step may be in any of the claims that the search evaluates. They take far longer.
      if (claim.kind === "no model error" && statuses[claim.name] === "proved")
        statuses = await induceAlone({ ...job, requested: [...job.requested, claim] });
      expect(["unknown", "depends", "unsupported"]).toContain(statuses[claim.name]);
    });
});
