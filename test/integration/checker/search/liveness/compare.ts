/**
 * Compares three decision procedures on one random model: automata on the interpreter's graph, automata on the compiled
 * engine's graph (recorded during the search, and built in a second pass), and a slow reference procedure without
 * automata. They must agree on the verdict and on whether it depends on bounds. The checker has already validated each
 * counterexample.
 */

import { NothingCompared } from "../../../../comparisons.ts";
import { check, summary } from "../../../../unit/checker/search/liveness/check.ts";
import { decideByReference, temporalParts } from "./reference.ts";
import { graphOf } from "./reference-graph.ts";
import { cutWhileOpen } from "./reference-open.ts";
import { hasRefutingPrefix } from "./reference-prefixes.ts";

export interface Sample {
  readonly violated: boolean;
  readonly states: number;
  readonly conditions: number;
  /** The number of temporal operators in the expanded formula. */
  readonly operators: number;
  /** A fair step is cut while the property is open. */
  readonly heldUp: boolean;
  /** The property is refuted by a finite prefix, but by no lasso. */
  readonly isRefutedByPrefix: boolean;
  /** The features that the model uses: "messages" and "faults". */
  readonly has: readonly string[];
}

export interface Comparison {
  readonly sample: Sample;
  readonly differences: readonly string[];
}

const maxStates = 2500;
/** The reference procedure is exponential in this number. */
const maxOperators = 12;

/** Small models are common and similar to each other, so only one in `smallOnesToo` is kept. */
const fewStates = 60;
const smallOnesToo = 5;

/** Compares the procedures on `text`, which is random model number `run`. */
export async function compare(text: string, run: number): Promise<Comparison> {
  const compiled = await check(text, { maxStates });
  const { machine, verdict } = compiled;
  const { model } = machine;
  const { fairness, properties } = model.behaviours;
  const [property] = properties;
  if (!property || verdict.limit !== undefined || verdict.findings.some(({ kind }) => kind === "error"))
    throw new NothingCompared("the search is incomplete");
  if (verdict.statistics.states < fewStates && run % smallOnesToo !== 0)
    throw new NothingCompared("the model is small");
  const operators = temporalParts(property.formula);
  const graph = operators > maxOperators ? undefined : graphOf(machine, maxStates);
  const lasting = graph ? decideByReference(graph, property.formula, fairness, false) : "too large";
  if (!graph || lasting === "too large")
    throw new NothingCompared("the model is too large for the reference procedure");
  // If steps are cut, a finite prefix may refute the formula although no lasso does.
  const isRefutedByPrefix = lasting === "holds" && graph.isCut && hasRefutingPrefix(graph, property.formula);
  if (isRefutedByPrefix === "too large")
    throw new NothingCompared("the model is too large for the reference procedure");
  const reference = isRefutedByPrefix ? "violated" : lasting;
  const found = verdict.properties.find(({ name }) => name === property.name);
  const differences: string[] = [];
  if (found?.verdict !== reference) differences.push(`automata: ${found?.verdict}, reference: ${reference}`);
  const heldUp = (found?.heldUp ?? []).length > 0;
  const loosely = reference === "holds" ? decideByReference(graph, property.formula, fairness, true) : "holds";
  // A step without fairness may have led out of the constraints.
  if (loosely === "violated" && !heldUp && !(model.constraints.length > 0 && found?.ifStops))
    differences.push(
      `automata: held up by ${found?.heldUp?.join() ?? "nothing"}, reference without cut steps: ${loosely}`,
    );
  const cut = reference === "holds" ? cutWhileOpen(graph, property.formula) : undefined;
  if (cut !== undefined) {
    const names = new Set(fairness.filter((_condition, at) => cut & (1 << at)).map(({ name }) => name));
    if ([...names].sort().join() !== (found?.heldUp ?? []).toSorted().join())
      differences.push(`automata: held up by ${found?.heldUp?.join() ?? "nothing"}, reference: ${[...names]}`);
  }
  const unbounded = text.replace(/^constraint .*$/m, "").replace(/ bound (x < \d|not flag|level = 0) /g, " ");
  if (reference === "violated" && unbounded !== text) {
    // Bounds can hide behaviours, but never add any.
    const { verdict: whole } = await check(unbounded, { maxStates: 10 * maxStates });
    const same = whole.properties.find(({ name }) => name === property.name);
    if (whole.limit === undefined && same?.verdict !== "violated")
      differences.push(`violated within bounds, and ${same?.verdict} without`);
  }
  const interpreted = await check(text, { engine: "interpreter" });
  if (summary(compiled) !== summary(interpreted))
    differences.push(`interpreter: ${summary(interpreted)}; compiled: ${summary(compiled)}`);
  // In exact mode, the graph is built in a second pass.
  const again = await check(text, { exact: true });
  if (summary(compiled) !== summary(again))
    differences.push(`second pass: ${summary(again)}; recorded during the search: ${summary(compiled)}`);
  const sample = {
    violated: reference === "violated",
    states: graph.places.length,
    conditions: fairness.length,
    operators,
    heldUp,
    isRefutedByPrefix: isRefutedByPrefix === true,
    has: [...(model.messages.length > 0 ? ["messages"] : []), ...(model.faults.length > 0 ? ["faults"] : [])],
  };
  return { sample, differences };
}
