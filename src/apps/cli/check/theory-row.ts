/** Builds one theory's row of the axiom table from the verdicts of its models. */

import { positionAt, type Span } from "../../../base/source/index.ts";
import { axiomsOf, type CheckedAxiom, type Job } from "../../../checker/driver/index.ts";
import { type Configuration, citations } from "../../../language/ir/index.ts";
import type { Unit } from "../../../language/syntax/index.ts";
import { type Claim, compactBoundsText, type Example, type TracedTheory } from "../../../output/report/index.ts";

export class TheoryRow {
  /** Models that claim the theory but are checked only with `--all`. */
  readonly skipped: string[] = [];
  readonly #path: string;
  readonly #unit: Unit;
  #satisfying: Job | undefined;
  readonly #checked: CheckedAxiom[] = [];
  readonly #requested = new Map<Unit, readonly Configuration[]>();
  /** The spans of the configurations that were searched. An example covers only one member of a family. */
  readonly #searched = new Set<Span>();

  /** `kept` and `broken` are the axiom verdicts in the satisfying and the violating example. */
  constructor(path: string, unit: Unit, kept: readonly CheckedAxiom[], broken: readonly CheckedAxiom[]) {
    this.#path = path;
    this.#unit = unit;
    this.#satisfying = satisfyingJob(kept);
    // The search of the violating example stops at the violation, so it decides no other axioms.
    this.add([
      ...kept,
      ...(broken.some(isViolated) ? broken.filter((one) => isViolated(one) || one.verdict.kind === "stale") : broken),
    ]);
  }

  get isSatisfied(): boolean {
    return this.#satisfying !== undefined;
  }

  /** Registers the configurations that the command asks for. The row names those that get no verdict. */
  expect(model: Unit, requested: readonly Configuration[]): void {
    this.#requested.set(model, requested);
  }

  /** Adds the verdicts that concern this theory, without duplicates for the same model. */
  add(all: readonly CheckedAxiom[]): void {
    for (const one of this.#receive(all)) {
      const isSame = ({ axiom, job, verdict }: CheckedAxiom) =>
        axiom === one.axiom &&
        job.path === one.job.path &&
        job.model.name === one.job.model.name &&
        JSON.stringify(verdict) === JSON.stringify(one.verdict);
      if (!this.#checked.some(isSame)) this.#checked.push(one);
    }
  }

  /** Adds the verdicts of a configuration that the user has selected or changed. It may become the example. */
  addRequested(all: readonly CheckedAxiom[]): void {
    const own = this.#receive(all);
    if (own.some(({ verdict }) => verdict.kind === "holds")) this.#satisfying ??= satisfyingJob(own);
    this.#checked.push(...own);
  }

  /** Returns the verdicts that concern this theory, and records their configurations. */
  #receive(all: readonly CheckedAxiom[]): readonly CheckedAxiom[] {
    const own = all.filter(({ axiom }) => this.#unit.declarations.includes(axiom));
    for (const { job } of own) if (job.member.length === 0) this.#searched.add(job.configuration.span);
    return own;
  }

  traced(): TracedTheory {
    const unit = this.#unit;
    const cites = citations(unit.cites);
    const unchecked = [...this.#requested].flatMap(([model, requested]) => {
      const left = requested.filter(({ span, outcomes }) => outcomes.length > 0 && !this.#searched.has(span));
      return left.length > 0 ? [{ model: model.name.text, configs: left.map(({ name }) => name) }] : [];
    });
    return {
      name: unit.name.text,
      path: this.#path,
      line: lineOf(unit.name.span),
      cites,
      satisfiedBy: this.#example(this.#satisfying, "satisfies"),
      violatedBy: this.#example(this.#checked.find(isViolated)?.job, "violates"),
      skipped: this.skipped.filter((name) => !this.#checked.some(({ job }) => job.model.name === name)),
      ...(unchecked.length > 0 && { unchecked }),
      axioms: axiomsOf(unit).map((axiom) => ({
        name: axiom.name.text,
        form: axiom.modifier === "step" ? "step axiom" : "axiom",
        line: lineOf(axiom.name.span),
        cites: axiom.cites.length > 0 ? citations(axiom.cites) : cites,
        claims: this.#checked.filter((one) => one.axiom === axiom).map(claimOf),
      })),
    };
  }

  /**
   * Describes the example. If there is none, the reason comes from a paragraph of the theory's doc comment:
   * `No model satisfies it: …`.
   */
  #example(job: Job | undefined, verb: "satisfies" | "violates"): Example | undefined {
    if (job) return { model: job.model.name, file: job.path, config: job.configuration.name };
    const because = this.#unit.doc
      ?.split(`No model ${verb} it:`)[1]
      ?.split(/\n\s*\n/)[0]
      ?.replace(/\s+/g, " ")
      .trim();
    return because ? { because } : undefined;
  }
}

/** The configuration in which all of these axioms hold, if there is one. */
const satisfyingJob = (all: readonly CheckedAxiom[]): Job | undefined =>
  all.every(({ job, verdict: { kind } }) => job === all[0]?.job && (kind === "holds" || kind === "trivial"))
    ? all[0]?.job
    : undefined;

const isViolated = ({ verdict }: CheckedAxiom): boolean => verdict.kind === "violated";

const claimOf = ({ job, statistics, verdict }: CheckedAxiom): Claim => ({
  model: job.model.name,
  path: job.path,
  config: job.configuration.name,
  within: compactBoundsText(job.model, statistics),
  verdict,
});

const lineOf = ({ source, start }: Span): number => positionAt(source, start).line;
