/** Builds one theory's row of the axiom table from the verdicts of its models. */

import { positionAt, type Span } from "../../../base/source/index.ts";
import { axiomsOf, type CheckedAxiom, type Job } from "../../../checker/driver/index.ts";
import { citations } from "../../../language/ir/index.ts";
import type { Unit } from "../../../language/syntax/index.ts";
import { boundsText, type Claim, type Example, type TracedTheory } from "../../../output/report/index.ts";

export class TheoryRow {
  /** Models that claim the theory but are checked only with `--all`. */
  readonly skipped: string[] = [];
  readonly #path: string;
  readonly #unit: Unit;
  #satisfying: Job | undefined;
  readonly #checked: CheckedAxiom[] = [];

  /** `kept` and `broken` are the axiom verdicts in the satisfying and the violating example. */
  constructor(path: string, unit: Unit, kept: readonly CheckedAxiom[], broken: readonly CheckedAxiom[]) {
    this.#path = path;
    this.#unit = unit;
    this.#satisfying = satisfyingJob(kept);
    // The search of the violating example stops at the violation, so it decides no other axioms.
    this.add([...kept, ...(broken.some(isViolated) ? broken.filter(isViolated) : broken)]);
  }

  get isSatisfied(): boolean {
    return this.#satisfying !== undefined;
  }

  /** Adds the verdicts that concern this theory, without duplicates for the same model. */
  add(all: readonly CheckedAxiom[]): void {
    for (const one of all) {
      const isSame = ({ axiom, job, verdict }: CheckedAxiom) =>
        axiom === one.axiom &&
        job.path === one.job.path &&
        job.model.name === one.job.model.name &&
        JSON.stringify(verdict) === JSON.stringify(one.verdict);
      if (this.#unit.declarations.includes(one.axiom) && !this.#checked.some(isSame)) this.#checked.push(one);
    }
  }

  /** Adds the verdicts of a configuration that the user has selected or changed. It may become the example. */
  addRequested(all: readonly CheckedAxiom[]): void {
    const own = all.filter(({ axiom }) => this.#unit.declarations.includes(axiom));
    if (own.some(({ verdict }) => verdict.kind === "holds")) this.#satisfying ??= satisfyingJob(own);
    this.#checked.push(...own);
  }

  traced(): TracedTheory {
    const unit = this.#unit;
    const cites = citations(unit.cites);
    return {
      name: unit.name.text,
      path: this.#path,
      line: lineOf(unit.name.span),
      cites,
      satisfiedBy: this.#example(this.#satisfying, "satisfies"),
      violatedBy: this.#example(this.#checked.find(isViolated)?.job, "violates"),
      skipped: this.skipped.filter((name) => !this.#checked.some(({ job }) => job.model.name === name)),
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
  within: boundsText(job.model, statistics),
  verdict,
});

const lineOf = ({ source, start }: Span): number => positionAt(source, start).line;
