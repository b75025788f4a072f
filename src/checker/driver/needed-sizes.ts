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
} from "../../language/ir/index.ts";
import { encodeFinding, type Finding, replayChoices, stateAt, withSavedSamples } from "../counterexample/index.ts";
import { asSearchable, createMachine, type Machine } from "../interpreter/index.ts";
import { capacityOf, type RaisedJobs } from "./cut-sizes.ts";
import { type Size, sizeSetting } from "./neighbours.ts";
import type { Job } from "./selection.ts";
import { parseSettings } from "./settings.ts";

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
  const machine = createMachine(withSavedSamples(model, encoded.document));
  return { machine, result: replayChoices(encoded.document, encoded.origin, machine) };
}

/** The same finding at other sizes, if it occurs there. */
function retraced({ finding }: SizedFinding, sizes: readonly Size[], jobs: RaisedJobs): SizedFinding | undefined {
  const { machine, result } = replayOn(jobs.at(sizes)?.model, finding) ?? {};
  return result?.kind === "confirmed" ? { sizes, finding: result.finding, machine: machine! } : undefined;
}

/** The networks with `overflow drop` or `block` that have another capacity in `raised`. */
const enlargedNetworks = (own: Model, raised: Model): readonly Network[] =>
  own.networks.filter(
    ({ id, overflow, capacity }) =>
      (overflow === "drop" || overflow === "block") && raised.networks[id]!.capacity !== capacity,
  );

/** Adds the setting that keeps a network at its own capacity. */
export const withOwnCapacity = (sizes: readonly Size[], network: Network): readonly Size[] => [
  ...sizes.filter(({ name }) => name !== capacityOf(network).name),
  capacityOf(network),
];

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
  for (const network of enlarged(least)) least = retraced(least, withOwnCapacity(least.sizes, network), jobs) ?? least;
  for (const size of least.sizes) {
    const rest = least.sizes.filter((one) => one !== size);
    const smaller = rest.length > 0 ? retraced(least, rest, jobs) : undefined;
    if (smaller && enlarged(smaller).length <= enlarged(least).length) least = smaller;
  }
  return { ...least, network: enlarged(least)[0] };
}

/**
 * Whether the model can take all steps of a violation within its own bounds. The violation is then due to another role
 * of a parameter, as with `invariant stock >= Max`.
 */
export function staysWithinBounds(finding: Finding, own: Model): boolean {
  if (finding.kind !== "violated") return false;
  const { machine, result } = replayOn(own, finding)!;
  const trace = result.kind === "stale" ? result.trace : undefined;
  if (trace?.steps.length !== finding.trace.steps.length) return false;
  const { inside } = asSearchable(machine);
  return trace.steps.map((_, at) => inside(stateAt(trace, at))).every((one) => "value" in one && one.value);
}

/**
 * Returns a raised size that is also a rule, if the finding occurs only when the rule changes. With `when now >= Timeout`
 * and `bound now < 2 * Timeout`, it replays the trace with the larger bound and the old guard.
 */
export function changedRuleOf({ sizes, finding, machine }: SizedFinding, job: Job, jobs: RaisedJobs): Size | undefined {
  const own = ruleConstantsOf(job.model);
  const ownVersionOf = (expr: Expr): Expr => {
    const [constant, other] = own.get(placeKey(expr.span)) ?? [];
    return expr.kind === "literal" && constant && !other && constant.value !== expr.value ? constant : expr;
  };
  const changesRules = (model: Model | undefined): boolean =>
    model !== undefined && [...ruleConstantsOf(model).values()].flat().some((one) => ownVersionOf(one) !== one);
  if (!changesRules(machine.model)) return undefined;
  const settings = parseSettings(sizes.map(sizeSetting), []).value!;
  const withOwnRules = job.resized!(settings, { rewrite: ownVersionOf }).value;
  if (replayOn(withOwnRules, finding)?.result.kind === "confirmed") return undefined;
  return sizes.find((size) => changesRules(jobs.at([size])?.model)) ?? sizes[0];
}

type Constant = Extract<Expr, { readonly kind: "literal" }>;

/** The distinct constants at each place in guards, statements and initial values. The ends of a range are sizes instead. */
function ruleConstantsOf({ actions, variables }: Model): ReadonlyMap<string, readonly Constant[]> {
  const constants = new Map<string, readonly Constant[]>();
  const seen = new Set<Code>();
  const visit = (code: Code): void => {
    if (seen.has(code) || code.kind === "range" || (code.kind === "require" && code.cuts)) return;
    seen.add(code);
    const known = code.kind === "literal" ? (constants.get(placeKey(code.span)) ?? []) : [];
    if (code.kind === "literal" && !known.some(({ value }) => value === code.value))
      constants.set(placeKey(code.span), [...known, code]);
    for (const part of [...calledBodyOf(code), ...childrenOf(code)]) visit(part);
  };
  const rules = actions.map(({ guard, rounds, body }) => [guard, rounds, body]);
  codeOf([rules, variables.map(({ initial }) => initial.value)]).forEach(visit);
  return constants;
}
