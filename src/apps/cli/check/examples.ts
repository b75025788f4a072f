/**
 * Selects two example configurations for each theory: one expected to satisfy all its axioms, and one expected to
 * violate some. The selection uses the `expect` clauses and prefers the shortest models, which are usually the quickest
 * to check and to read.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import { couldFail } from "../../../checker/counterexample/index.ts";
import { axiomsOf, isJob, type Job, selectJobs } from "../../../checker/driver/index.ts";
import {
  type Configuration,
  configurations,
  expectedViolations,
  expectsFailure,
  type Library,
} from "../../../language/ir/index.ts";
import type { Unit } from "../../../language/syntax/index.ts";

/** A model that declares that it `satisfies` these theories. */
export interface ClaimingModel {
  readonly path: string;
  readonly unit: Unit;
  readonly theories: readonly Unit[];
  /** Those of `theories` that the model gets through another theory's `satisfies`. */
  readonly inherited: readonly Unit[];
  /** Whether the model demonstrates a bug, i.e. its default configuration expects a violation or deadlock. */
  readonly isFlawed: boolean;
  readonly isVariant: boolean;
}

export const expectsAllToHold = (check: Configuration, axioms: readonly string[]): boolean =>
  !expectsFailure(check) && axioms.every((name) => check.checks?.includes(name) ?? true);

export const expectsAxiomViolation = (check: Configuration, axioms: readonly string[]): boolean =>
  expectedViolations(check)?.every((name) => axioms.includes(name)) ?? false;

export class Examples {
  readonly diagnostics: Diagnostic[] = [];
  readonly #claimants: readonly ClaimingModel[];
  readonly #library: Library;

  constructor(claimants: readonly ClaimingModel[], library: Library) {
    const length = ({ unit }: ClaimingModel) =>
      unit.declarations.reduce((sum, { span }) => sum + span.end - span.start, 0);
    this.#claimants = claimants.toSorted((a, b) => length(a) - length(b));
    this.#library = library;
  }

  /**
   * Returns the configuration in which the most axioms are non-vacuous (could fail), from the first model in which at
   * least one is.
   */
  satisfying(theory: Unit): Job | undefined {
    const axioms = axiomsOf(theory).map(({ name }) => name.text);
    for (const claimant of this.#claimants.toSorted((a, b) => Number(a.isFlawed) - Number(b.isFlawed))) {
      let best: { readonly job?: Job; readonly nonVacuous: number } = { nonVacuous: 0 };
      for (const job of this.#jobs(claimant, theory, (one) => (expectsAllToHold(one, axioms) ? axioms : undefined))) {
        const nonVacuous = axioms.filter((name) => couldFail(job.model, name, theory.name.text) !== false).length;
        if (nonVacuous > best.nonVacuous) best = { job, nonVacuous };
        if (nonVacuous === axioms.length) break;
      }
      if (best.job) return best.job;
    }
    return undefined;
  }

  violating(theory: Unit): Job | undefined {
    const axioms = axiomsOf(theory).map(({ name }) => name.text);
    const broken = (one: Configuration) => (expectsAxiomViolation(one, axioms) ? expectedViolations(one) : undefined);
    for (const claimant of this.#claimants) for (const job of this.#jobs(claimant, theory, broken)) return job;
    return undefined;
  }

  /**
   * Yields a job for each configuration for which `wanted` returns axioms, restricted to those axioms. A family is
   * represented by its first member.
   */
  *#jobs(
    { path, unit, theories }: ClaimingModel,
    theory: Unit,
    wanted: (configuration: Configuration) => readonly string[] | undefined,
  ): Generator<Job> {
    if (!theories.includes(theory)) return;
    for (const configuration of configurations(unit)) {
      const only = wanted(configuration);
      if (!only || configuration.name === "deep") continue;
      const choice = { model: unit.name.text, config: configuration.name, only, settings: [] };
      const { value, diagnostics } = selectJobs(path, this.#library, {
        ...choice,
        all: false,
        skips: true,
        families: true,
      });
      this.diagnostics.push(...diagnostics);
      if (!value || value.skipped.length > 0) continue;
      const [check] = value.checks;
      const job = check && (isJob(check) ? check : check.jobOf(check.members[0]!).value);
      if (!job) continue;
      const { properties, behaviours } = job.model;
      if ([...properties, ...behaviours.properties].every((one) => one.theory === theory.name.text)) yield job;
    }
  }
}
