/**
 * Finds the properties that cannot be false, and the parts that are never needed.
 *
 * The vacuity warnings, which test premises, are still needed beside this. Only they locate one dead premise in an
 * invariant whose other parts are needed, and cover lemmas, axioms and temporal properties.
 */
import { type Diagnostic, encloses, type Span, spanKey } from "../../base/source/index.ts";
import { cached } from "../../base/support/index.ts";
import { allCodeIn, bool, childrenOf, type Expr, type Model } from "../../language/ir/index.ts";
import { dependsOnRules, invariantsThatCannotFail, isDenialOf, mentionsParameter } from "../counterexample/index.ts";
import { createMachine } from "../interpreter/index.ts";
import { quoted } from "./edits.ts";
import { fixedValuesIn, type PropertyPart, partsOfProperty } from "./property-parts.ts";
import { temporalTautologies } from "./tautologies.ts";
import type { Setup, Trial, TrialOutcome, TrialRunner } from "./trials.ts";

export interface WeakProperty extends Diagnostic {
  readonly property: string;
  readonly kind: "cannot-fail" | PropertyPart["role"];
  readonly span: Span;
}

/** A whole property, or one of its parts. It is weak if it is so in every configuration that checks it. */
interface Candidate {
  readonly property: { readonly name: string; readonly span: Span };
  readonly part: PropertyPart | undefined;
  isNeeded: boolean;
  /** The configurations that check it, each with its own lowering. */
  readonly configs: Map<string, LoweredPart>;
  /** The configurations that have not decided it. */
  readonly open: Set<string>;
  /** Whether a limit has ended a retry. */
  hasOpenRetry: boolean;
}

interface LoweredPart {
  readonly model: Model;
  readonly part: PropertyPart;
}

const workForTypes = 300_000;

export class WeakProperties {
  readonly #candidates = new Map<string, Candidate>();

  /** `configs` name the selected configurations that hold. */
  constructor(runner: TrialRunner, configs: readonly string[]) {
    for (const config of configs) {
      const formulas = new Map<string, Expr>();
      const { model } = runner.jobOf({ config }, (formula, span) => {
        formulas.set(spanKey(span), formula);
        return formula;
      })!;
      const machine = createMachine(model);
      const fixedValue = fixedValuesIn(machine);
      const valueWithAnyParameters = fixedValuesIn(machine, (constant) => mentionsParameter(model, constant));
      const trivial = new Set<object>([
        ...invariantsThatCannotFail(model, workForTypes),
        ...temporalTautologies(model, workForTypes),
      ]);
      for (const property of [...model.properties, ...model.behaviours.properties]) {
        const formula = formulas.get(spanKey(property.span));
        // A lemma is written for all sizes, an axiom for all models of its theory, and a component for all includers.
        if ("isLemma" in property || property.theory || property.span.component) continue;
        if (!formula || property.kind === "reachable" || property.kind === "possible") continue;
        const isTautology = valueWithAnyParameters(formula) === true;
        if (!isTautology && fixedValue(formula) !== undefined) continue;
        const candidateOf = (part?: PropertyPart): Candidate =>
          cached(this.#candidates, `${spanKey(property.span)}/${part?.key ?? ""}`, () => ({
            property,
            part,
            isNeeded: false,
            configs: new Map(),
            open: new Set(),
            hasOpenRetry: false,
          }));
        candidateOf().isNeeded ||= !isTautology && (!trivial.has(property) || dependsOnRules(formula));
        for (const part of partsOfProperty(formula, fixedValue)) {
          candidateOf(part).configs.set(config, { model, part });
          candidateOf(part).open.add(config);
        }
      }
    }
  }

  /** The trials that are still needed in a selected configuration. */
  trialsIn(setup: Setup): readonly PartTrial[] {
    return this.#outermost()
      .filter(({ open }) => open.has(setup.config))
      .map((one) =>
        trialOf(one, setup, (kind) => {
          if (kind === "passes") one.open.delete(setup.config);
        }),
      );
  }

  /** The trials in another configuration, which may need a part that the selected ones do not. */
  retriesIn(setup: Setup): readonly PartTrial[] {
    return [...this.#candidates.values()]
      .filter(({ part, isNeeded, open }) => part && !isNeeded && open.size === 0)
      .map((one) =>
        trialOf(one, setup, (kind) => {
          one.hasOpenRetry ||= kind === "undecided";
        }),
      );
  }

  /**
   * Leaves out denials, and the parts that the check has reported in every configuration. `warnings` are by configuration.
   * `isRetried` tells whether all retries have run.
   */
  found(
    warnings: ReadonlyMap<string, readonly Diagnostic[]>,
    isRetried: boolean,
  ): Record<"weak" | "undecided", readonly WeakProperty[]> {
    const isReported = (one: Candidate): boolean =>
      one.part !== undefined &&
      [...one.configs.keys()].every((config) => warnings.get(config)!.some((warning) => isAbout(warning, one)));
    const weak: WeakProperty[] = [];
    const undecided: WeakProperty[] = [];
    for (const one of this.#outermost().filter((one) => !isReported(one))) {
      const denials = one.open.size > 0 ? [undefined] : [...one.configs.values()].map(isDenial);
      if (denials.includes(true)) continue;
      const isOpen = denials.includes(undefined) || one.hasOpenRetry || (one.part && !isRetried);
      (isOpen ? undecided : weak).push(warningOf(one));
    }
    return { weak, undecided };
  }

  /** The candidates that may be weak, except those inside one that is. */
  #outermost(): readonly Candidate[] {
    const left = [...this.#candidates].filter(([, { isNeeded }]) => !isNeeded);
    const weak = left.filter(([, { open }]) => open.size === 0).map(([key]) => key);
    return left.filter(([key]) => !weak.some((outer) => outer !== key && key.startsWith(outer))).map(([, one]) => one);
  }
}

/** A trial, with the function that takes its outcome. */
type PartTrial = readonly [Trial, (outcome: TrialOutcome) => void];

const trialOf = (candidate: Candidate, setup: Setup, otherwise: (kind: TrialOutcome["kind"]) => void): PartTrial => [
  { setup, part: { property: spanKey(candidate.property.span), key: candidate.part!.key } },
  ({ kind }) => {
    if (kind === "fails") candidate.isNeeded = true;
    else otherwise(kind);
  },
];

/** Whether a conclusion is false wherever it matters. The claim is then that it never matters, as in `bad => False`. */
function isDenial({ model, part }: LoweredPart): boolean | undefined {
  const { role, constant, span } = part;
  const formula = part.isolated();
  if (role !== "conclusion" || allCodeIn(formula).some(({ kind }) => kind === "temporal" || kind === "taken"))
    return false;
  const node = { type: bool, span };
  const operands: Expr[] = [{ ...node, kind: "not", operand: part.isolated(constant) }, part.isolated(!constant)];
  return isDenialOf(model, formula, { ...node, kind: "logic", operator: "and", operands }, workForTypes);
}

/** A warning from inside a neighbouring part is a different finding, and accepting it must not accept this one. */
function isAbout({ rule, span }: Diagnostic, { property, part }: Candidate): boolean {
  if (rule !== "empty-implication" || !span || !part) return false;
  const isOfOperand = childrenOf(part.parent).some((operand) => encloses(span, operand.span));
  return isOfOperand || encloses(part.span, span) || encloses(span, property.span);
}

function warningOf({ property: { name, span }, part }: Candidate): WeakProperty {
  const common = { rule: "weak-property", property: name, gist: `${name} is weak` } as const;
  if (!part) {
    const hint = "correct the formula, or widen a type or raise a parameter so that a violation fits";
    return { ...common, kind: "cannot-fail", span, message: `${name} cannot be false with these parameters`, hint };
  }
  return {
    ...common,
    kind: part.role,
    span: part.call ?? part.span,
    message: `${name} still holds with \`${part.constant ? "True" : "False"}\` for ${quoted(part.span)}`,
    hint: "no run needs this part: remove it, or let the model reach the case that it is for",
    ...(part.call && { related: [{ span: part.span, message: "the part is here" }] }),
  };
}
