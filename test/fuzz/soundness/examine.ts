/** Compiles a model from text, searches it, and extracts the results on which two evaluators must agree. */

import { type Diagnostic, positionAt, spanText } from "../../../src/base/source/index.ts";
import { type Job, selectFromProgram } from "../../../src/checker/driver/selection/selection.ts";
import {
  asSearchable,
  createMachine,
  type Failure,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../../../src/checker/interpreter/index.ts";
import { type Outcome, search, type Violation } from "../../../src/checker/search/index.ts";
import { configurations, type Library, link, lower, type Model, type Program } from "../../../src/language/ir/index.ts";
import { parse, print } from "../../../src/language/syntax/index.ts";
import { realTime, supervised } from "../../supervised.ts";
import { verified } from "../lowering/verifier.ts";

/** The results of a search that must be equal for all evaluators. */
export interface Findings {
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly cut: number;
  readonly constrained: number;
  /** holds, property, unreached, deadlock, error, assertion, or the limit that ended the search. */
  readonly verdict: string;
  /** The search timed out, so its results depend on the speed of the machine. */
  readonly isCutShort: boolean;
  /** The violated property, or the rule id and message of the model error. */
  readonly about: string;
  /** The state keys of the counterexample, each with the step that led to it. */
  readonly trace: readonly string[];
  /** The verdict of each property. */
  readonly properties: string;
  /** All violations, if the search continues after the first. */
  readonly all: string;
}

/** Thrown if a text is not a valid model. The message has one diagnostic per line. */
export class NotAModel extends Error {}

const path = "random.spec";

/** Generated text is often ambiguous. As for a stored search, it keeps the parsed meaning, and gets warnings. */
const asParsed = (program: Program): Program => ({ ...program, isFrozen: true });

/** The job that the CLI would run for the named model with default options. */
export function jobIn(text: string, model: string): Job {
  const file = parse({ path, text });
  const linked = link(path, libraryOf(file));
  if (!linked.value || linked.diagnostics.length > 0) throw invalidModel([...file.diagnostics, ...linked.diagnostics]);
  const choice = { all: false, only: [], settings: [], model };
  const { value, diagnostics } = selectFromProgram(path, asParsed(linked.value), choice);
  if (!value?.jobs[0] || file.diagnostics.length > 0) throw invalidModel([...file.diagnostics, ...diagnostics]);
  verified(value.jobs[0].model);
  return value.jobs[0];
}

const libraryOf = ({ value, diagnostics }: ReturnType<typeof parse>): Library => ({
  resolve: (use) => use,
  load: () => ({ file: value, failed: diagnostics.length > 0 }),
});

function invalidModel(diagnostics: readonly Diagnostic[]): NotAModel {
  const lines = diagnostics.map(({ rule, message, span, expected, found }) => {
    const location = span ? `${positionAt(span.source, span.start).line}: ${spanText(span)}` : "";
    return `${rule}: ${message} (expected ${expected}, found ${found}) at line ${location}`;
  });
  return new NotAModel(lines.join("\n"));
}

/** The front end, or a copy of it with a planted bug. */
export interface Compiler {
  readonly link: typeof link;
  readonly lower: typeof lower;
}

/** Compiles and verifies the first model in `text`. */
export const modelIn = (text: string): Model => verified(unverifiedModelIn(text));

export function unverifiedModelIn(text: string, compiler: Compiler = { link, lower }): Model {
  const file = parse({ path, text });
  const program = compiler.link(path, libraryOf(file));
  const unit = program.value?.units.find(({ kind }) => kind === "model");
  const configuration = unit && configurations(unit)[0];
  const model =
    file.diagnostics.length === 0 && program.value && unit
      ? compiler.lower(asParsed(program.value), unit, configuration?.settings ?? [])
      : undefined;
  const diagnostics = [...file.diagnostics, ...program.diagnostics, ...(model?.diagnostics ?? [])];
  if (!model?.value || diagnostics.length > 0) throw invalidModel(diagnostics);
  return model.value;
}

/** Formats `text` as `check fmt` would. */
export function formatted(text: string): string {
  const { value, diagnostics } = parse({ path, text });
  if (!value || diagnostics.length > 0) throw new NotAModel(diagnostics.map(({ message }) => message).join("\n"));
  return print(value);
}

export interface Limits {
  readonly maxStates: number;
  /** In seconds. Searches that take longer are not compared. */
  readonly maxTime?: number;
  readonly maxDepth?: number;
  readonly continueAfterViolation?: boolean;
}

/** Varies the search by run number: some runs have a depth limit, and some continue after the first violation. */
export const limitsOf = (run: number, limits: Limits): Limits => ({
  ...limits,
  ...(run % 8 === 3 ? { maxDepth: 4 + (run % 3) } : {}),
  ...(run % 5 === 2 ? { continueAfterViolation: true } : {}),
});

export async function interpret(model: Model, limits: Limits): Promise<Findings> {
  const machine = createMachine(model);
  const outcome = await search(asSearchable(machine), { ...limits, watch: supervised(realTime, limits) });
  return findingsOf(outcome, machine);
}

/** The outcome of searching a machine. */
export type Found = Outcome<State, Step, Label, Failure>;

export function findingsOf(outcome: Found, machine: Machine): Findings {
  const { states, transitions, depth, cut, constrained } = outcome.statistics;
  const properties = outcome.properties.map(({ name, verdict }) => `${name} ${verdict}`).join(", ");
  const isCutShort = outcome.kind !== "holds" && outcome.limit === "time";
  const counts = { states, transitions, depth, cut, constrained, properties, isCutShort, all: "" };
  if (outcome.kind === "holds") return { ...counts, verdict: "holds", about: "", trace: [] };
  if (outcome.kind === "inconclusive") return { ...counts, verdict: outcome.limit, about: "", trace: [] };
  const { violations } = outcome;
  const [violation] = violations;
  const path = "path" in violation ? violation.path : undefined;
  const steps = ["", ...(path?.steps ?? []).map(({ label }) => labelText(label, machine))];
  const trace = (path?.states ?? []).map((state, at) => `${steps[at]} → ${machine.key(state)}`);
  const all = violations.map((one) => `${one.kind} ${aboutOf(one)} at depth ${one.depth}`).join("; ");
  return { ...counts, verdict: violation.kind, about: aboutOf(violation), trace, all };
}

function aboutOf(violation: Violation<State, Step, Label, Failure>): string {
  if (violation.kind === "property" || violation.kind === "unreached") return violation.property;
  if (violation.kind === "deadlock") return "";
  const { rule, message } = violation.failure;
  // Formatting may change the spaces in quoted source text.
  return `${rule}: ${message.replace(/`[^`]*`/g, (quoted) => quoted.replaceAll(" ", ""))}`;
}

function labelText({ action, self, parameters, picks, envelope, forged }: Label, machine: Machine): string {
  const named = [...parameters, ...picks].map(({ name, value }) => `${name}=${machine.show(value)}`);
  const message = envelope
    ? [envelope.message.name, envelope.from, envelope.to, ...envelope.fields.map(machine.show)]
    : [];
  return [action.id, action.name, self, ...named, ...message, forged].join(" ");
}
