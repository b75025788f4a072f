/**
 * Explores one configuration of a model in `models/from-tla` with the compiled engine or the interpreter. The tests
 * compare the statistics with TLC's, and mutate the source to confirm that the counts depend on it.
 */
import { readFileSync } from "node:fs";
import { type Phase, positionAt } from "../../../src/base/source/index.ts";
import { compileAndSearch } from "../../../src/checker/driver/search/compiled.ts";
import { asSearchable, createMachine, type Machine } from "../../../src/checker/interpreter/index.ts";
import { type SearchStatistics, search } from "../../../src/checker/search/index.ts";
import {
  type Configuration,
  configurations,
  type Library,
  link,
  lower,
  type Model,
} from "../../../src/language/ir/index.ts";
import { type File, parse, type Unit } from "../../../src/language/syntax/index.ts";
import type { Found } from "../../fuzz/soundness/examine.ts";
import { realTime, supervised } from "../../supervised.ts";

export interface Exploration {
  readonly model: Model;
  readonly configuration: Configuration;
  readonly statistics: SearchStatistics;
  /** For example `holds`, `violates Agreement`, `deadlock`, or the message of a model error. */
  readonly verdict: string;
}

/** The folder that holds the models of published modules. */
export const folder = new URL("../../../models/from-tla/", import.meta.url);

export function readSpec(name: string): string {
  return readFileSync(new URL(name, folder), "utf8");
}

/** Replaces `from` with `to` in `text`. Throws unless `from` occurs exactly once. */
export function edit(text: string, from: string, to: string): string {
  const parts = text.split(from);
  if (parts.length !== 2) throw new Error(`${parts.length - 1} occurrences of: ${from}`);
  return parts.join(to);
}

/** The configurations of the only model in `text`. */
export function configurationsOf(name: string, text: string): readonly Configuration[] {
  return configurations(unitOf(name, text).unit);
}

type Evaluator = (machine: Machine) => Promise<Found>;

const watch = supervised(realTime);
const compiled: Evaluator = async (machine) => {
  const { outcome } = await compileAndSearch(machine, {
    watch,
    memoryBytes: 2 ** 30,
    seed: 1,
    workers: 1,
    exact: false,
  });
  return outcome;
};
const interpreted: Evaluator = (machine) => search(asSearchable(machine), { watch });

/** Explores a configuration of the model in `text` with the compiled engine. */
export const explore = (name: string, text: string, config?: string) => exploreWith(compiled, name, text, config);
/** Like `explore`, but with the interpreter, which is only practical for thousands of states. */
export const interpret = (name: string, text: string, config?: string) => exploreWith(interpreted, name, text, config);

async function exploreWith(evaluator: Evaluator, name: string, text: string, config = "default"): Promise<Exploration> {
  const { file, unit } = unitOf(name, text);
  const configuration = configurations(unit).find((each) => each.name === config);
  if (configuration === undefined) throw new Error(`${name} has no configuration ${config}`);
  const library: Library = {
    resolve: (use) => use,
    load: (path) => (path === name ? { file, failed: false } : undefined),
  };
  const program = must(link(name, library));
  const model = must(lower(program, unit, configuration.settings));
  const outcome = await evaluator(createMachine(model));
  return { model, configuration, statistics: outcome.statistics, verdict: verdictOf(outcome) };
}

function verdictOf(outcome: Found): string {
  if (outcome.kind !== "violated") return outcome.kind;
  const [first] = outcome.violations;
  if (first.kind === "property" || first.kind === "unreached") return `violates ${first.property}`;
  return first.kind === "deadlock" ? "deadlock" : first.failure.message;
}

function unitOf(name: string, text: string): { readonly file: File; readonly unit: Unit } {
  const file = must(parse({ path: name, text }));
  const [unit] = file.units;
  if (file.units.length !== 1 || unit === undefined) throw new Error(`${name} has ${file.units.length} units`);
  return { file, unit };
}

function must<T>(phase: Phase<T>): T {
  const lines = phase.diagnostics.map(({ span, rule, message }) => {
    const position = span === undefined ? "" : positionAt(span.source, span.start);
    return position === ""
      ? `${rule}: ${message}`
      : `${span?.source.path}:${position.line}:${position.column} ${rule}: ${message}`;
  });
  if (lines.length > 0 || phase.value === undefined) throw new Error(lines.join("\n"));
  return phase.value;
}
