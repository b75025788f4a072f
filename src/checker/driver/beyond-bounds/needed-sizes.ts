/** Finds out what a trace from beyond the bounds really needs, by replaying it with some of the raised sizes taken back. */
import {
  type Code,
  calledBodyOf,
  childrenOf,
  codeOf,
  type Expr,
  type Model,
  type Network,
  placeKey,
} from "../../../language/ir/index.ts";
import {
  encodeFinding,
  type Finding,
  replay,
  replaySteps,
  stateAt,
  withSavedSamples,
} from "../../counterexample/index.ts";
import { asSearchable, createMachine, type Machine } from "../../interpreter/index.ts";
import type { Size } from "../selection/neighbours.ts";
import type { Job } from "../selection/selection.ts";
import { enlargedNetworks, type RaisedJobs, withOwnCapacity } from "./cut-sizes.ts";
import { withGoals } from "./walk-goals.ts";

/** A finding, with the sizes at which it occurs. */
export interface SizedFinding {
  readonly sizes: readonly Size[];
  readonly finding: Finding;
  readonly machine: Machine;
}

const noSource = { source: "", model: "", configuration: "", parameters: {}, set: [], fault: [] };

function replayOn(model: Model | undefined, finding: Finding) {
  const encoded = encodeFinding(finding, noSource);
  if (!model || !encoded) return undefined;
  const machine = createMachine(withSavedSamples(withGoals(model), encoded.document));
  return { machine, document: encoded.document, result: replay(encoded.document, encoded.origin, machine) };
}

/** The same finding at other sizes, if it occurs there. */
export function retraced(finding: Finding, sizes: readonly Size[], jobs: RaisedJobs): SizedFinding | undefined {
  const { machine, result } = replayOn(jobs.at(sizes)?.model, finding) ?? {};
  return result?.kind === "confirmed" ? { sizes, finding: result.finding, machine: machine! } : undefined;
}

/**
 * Takes back each size that the finding does not need, and the capacities of the design before all others. `network` is
 * one of those that it does need.
 */
export function withNeededSizes(
  found: SizedFinding,
  own: Model,
  jobs: RaisedJobs,
): SizedFinding & { readonly network: Network | undefined } {
  const enlarged = ({ machine }: SizedFinding): readonly Network[] => enlargedNetworks(own, machine.model);
  let least = found;
  for (const network of enlarged(least))
    least = retraced(least.finding, withOwnCapacity(least.sizes, network), jobs) ?? least;
  for (const size of least.sizes) {
    const rest = least.sizes.filter((one) => one !== size);
    const smaller = rest.length > 0 ? retraced(least.finding, rest, jobs) : undefined;
    if (smaller && enlarged(smaller).length <= enlarged(least).length) least = smaller;
  }
  return { ...least, network: enlarged(least)[0] };
}

/**
 * Defined if the model can take all steps of a violation within its own bounds. If they lead to the same states, only
 * the property has changed, as with `invariant stock >= Max`. Otherwise a statement has, such as `n := min(n + 1, Max)`.
 */
export function runWithinBounds(finding: Finding, own: Model): "same states" | "other states" | undefined {
  if (finding.kind !== "violated") return undefined;
  const { machine, document, result } = replayOn(own, finding)!;
  const trace = result.kind === "possible" ? result.trace : undefined;
  if (trace?.steps.length !== finding.trace.steps.length) return undefined;
  const { inside } = asSearchable(machine);
  if (!trace.steps.map((_, at) => inside(stateAt(trace, at))).every((one) => "value" in one && one.value))
    return undefined;
  return replaySteps(document, machine).reason === undefined ? "same states" : "other states";
}

/**
 * Returns a raised size that is also a rule, if the finding occurs only when the rule changes. With `when now >= Timeout`
 * and `bound now < 2 * Timeout`, it replays the trace `withOwnRules`, which has the larger bound and the old guard.
 */
export function changedRuleOf(
  { sizes, finding, machine }: SizedFinding,
  job: Job,
  jobs: RaisedJobs,
): { readonly size: Size; readonly withOwnRules: Model | undefined } | undefined {
  const failure = finding.kind === "error" ? finding.failure : undefined;
  const assertion = failure?.kind === "assertion" ? failure.message : undefined;
  const own = ruleConstantsOf(job.model, assertion);
  const ownVersionOf = (expr: Expr): Expr => {
    const [constant, other] = own.get(placeKey(expr.span)) ?? [];
    return expr.kind === "literal" && constant && !other && constant.value !== expr.value ? constant : expr;
  };
  const changesRules = (model: Model | undefined): boolean =>
    model !== undefined &&
    [...ruleConstantsOf(model, assertion).values()].flat().some((one) => ownVersionOf(one) !== one);
  if (!changesRules(machine.model)) return undefined;
  const withOwnRules = jobs.changedAt(sizes, { rewrite: ownVersionOf });
  if (replayOn(withOwnRules, finding)?.result.kind === "confirmed") return undefined;
  const raised = jobs.raisedOf(sizes);
  const size = raised.find((one) => changesRules(jobs.at([one])?.model)) ?? raised[0]!;
  return { size, withOwnRules };
}

type Constant = Extract<Expr, { readonly kind: "literal" }>;

/**
 * The distinct constants at each place in guards, statements and initial values. The ends of a range are sizes instead,
 * as in `pick v in 1..Max`, unless a value is tested against it. An assertion changes no behaviour, so only the one with
 * the message `assertion` counts.
 */
function ruleConstantsOf({ actions, variables }: Model, assertion?: string): ReadonlyMap<string, readonly Constant[]> {
  const constants = new Map<string, readonly Constant[]>();
  const seen = new Set<Code>();
  const visit = (code: Code): void => {
    if (seen.has(code) || code.kind === "range" || (code.kind === "require" && code.cuts)) return;
    if (code.kind === "assert" && code.why !== assertion) return;
    seen.add(code);
    if (code.kind === "setOperation" && ["in", "notin"].includes(code.operator) && code.right.kind === "range")
      [code.right.low, code.right.high].forEach(visit);
    const known = code.kind === "literal" ? (constants.get(placeKey(code.span)) ?? []) : [];
    if (code.kind === "literal" && !known.some(({ value }) => value === code.value))
      constants.set(placeKey(code.span), [...known, code]);
    for (const part of [...calledBodyOf(code), ...childrenOf(code)]) visit(part);
  };
  const rules = actions.map(({ guard, rounds, body }) => [guard, rounds, body]);
  codeOf([rules, variables.map(({ initial }) => initial.value)]).forEach(visit);
  return constants;
}
