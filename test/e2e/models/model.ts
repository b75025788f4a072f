/**
 * Loads and explores the bundled models, optionally with text edits and parameter settings. An edit that does not match
 * exactly once throws. Scenarios are kept only in the configurations `default` and `small`, because they may name
 * processes or values that other settings lack.
 */
import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Phase, spanText } from "../../../src/base/source/index.ts";
import { membersOfFamily } from "../../../src/checker/driver/families/members.ts";
import { asSearchable, createMachine, type Machine, type State } from "../../../src/checker/interpreter/index.ts";
import { type SearchOptions, search } from "../../../src/checker/search/index.ts";
import {
  type Configuration,
  configurations,
  expectedViolations,
  type Library,
  link,
  lower,
  type Model,
  type Program,
} from "../../../src/language/ir/index.ts";
import { type File, parse, type Setting, type Unit } from "../../../src/language/syntax/index.ts";
import { realTime, supervised } from "../../supervised.ts";

export const root = fileURLToPath(new URL("../../../", import.meta.url));

/** The saved counterexamples of a model, named MODEL.PROPERTY.itf.json or MODEL.CONFIG.PROPERTY.itf.json. */
export const savedTraces = (spec: string): readonly string[] =>
  readdirSync(join(root, "counterexamples"))
    .filter((file) => file.startsWith(`${basename(spec, ".spec")}.`))
    .map((file) => join("counterexamples", file));

export type Edit = readonly [from: string, to: string];

export interface Variation {
  readonly edits?: readonly Edit[];
  /** Defaults to `quickCheckOf(path)`. */
  readonly config?: string;
  /** As on the command line: `MaxTerm = 3, loss.total = 0`. */
  readonly settings?: string;
}

export interface Explored {
  /** `holds`, `violates P`, `deadlocks`, `inconclusive`, or the message of a model error. */
  readonly verdict: string;
  readonly states: number;
  readonly transitions: number;
  /** The actions that fired, such as `Server.timeout`, `Server.on RequestVote` and `loss`. */
  readonly fired: ReadonlySet<string>;
}

const files = new Map<string, File>();

function read(path: string): File {
  const file = files.get(path) ?? must(parse({ path, text: readFileSync(join(root, path), "utf8") }));
  files.set(path, file);
  return file;
}

/** The files that define a model: its own file and, for a variant, the files of its bases. */
export function textsOf(path: string): readonly string[] {
  const { uses, units } = read(path);
  const bases = units.flatMap(({ variant }) => (variant ? [variant.base.text] : []));
  const used = uses.map(({ value }) => join(dirname(path), value));
  const holds = (file: string) => read(file).units.some(({ name }) => bases.includes(name.text));
  return [path, ...(bases.length === 0 ? [] : used.filter(holds).flatMap(textsOf))];
}

/**
 * Applies `edits` and returns the changed files. Each edit must match exactly once in the first file that contains it.
 */
function edited(path: string, edits: readonly Edit[]): ReadonlyMap<string, File> {
  const texts = new Map(edits.length === 0 ? [] : textsOf(path).map((file) => [file, read(file).span.source.text]));
  const changed = new Set<string>();
  for (const [from, to] of edits) {
    const [file = path, text = ""] = [...texts].find(([, whole]) => whole.includes(from)) ?? [];
    const parts = text.split(from);
    if (parts.length !== 2) throw new Error(`${file} has ${parts.length - 1} occurrences of: ${from}`);
    texts.set(file, parts.join(to));
    changed.add(file);
  }
  return new Map([...changed].map((file) => [file, must(parse({ path: file, text: texts.get(file) ?? "" }))]));
}

function must<T>({ value, diagnostics }: Phase<T>): T {
  if (value !== undefined && diagnostics.length === 0) return value;
  throw new Error(
    diagnostics.map(({ rule, message, span }) => `${rule}: ${message}: ${span ? spanText(span) : ""}`).join("\n"),
  );
}

function modelUnit({ units }: Pick<File, "units">): Unit {
  const unit = units.find(({ kind }) => kind === "model");
  if (!unit) throw new Error("the file contains no model");
  return unit;
}

/** The file's configurations, with `checks` set to the properties that `--all` would check. */
export const configurationsOf = (path: string): readonly Configuration[] =>
  configurations(modelUnit(read(path))).map((one) => ({ ...one, checks: expectedViolations(one) ?? one.checks }));

/** The settings of each member of a family. Any other configuration has one member with no settings. */
export const membersOf = (path: string, configuration: Configuration): readonly string[] =>
  must(membersOfFamily(programOf(path), unitOf(path), configuration)).map((member) => member.join(", "));

export function settingsOf(text: string): readonly Setting[] {
  const [check] = modelUnit(
    must(parse({ path: "settings", text: `model Settings check given { ${text} } expect holds` })),
  ).declarations;
  return check?.kind === "check" ? check.settings : [];
}

export function programOf(path: string, edits: readonly Edit[] = []): Program {
  const changed = edited(path, edits);
  const library: Library = {
    resolve: (use, from) => join(dirname(from), use),
    load: (wanted) => ({ file: changed.get(wanted) ?? read(wanted), failed: false }),
  };
  return must(link(path, library));
}

/** The syntax tree of a file's model. For a variant, this includes the inherited declarations. */
export const unitOf = (path: string): Unit => modelUnit(programOf(path));

/** The syntax tree as written in the file. For a variant, this contains only its changes. */
export const textUnitOf = (path: string): Unit => modelUnit(read(path));

/** Compiles a modified syntax tree, without its scenarios. */
export function modelOfUnit(path: string, changed: Unit, settings: readonly Setting[]): Model {
  const unit = { ...changed, declarations: changed.declarations.filter(({ kind }) => kind !== "run") };
  return must(lower(programOf(path), unit, settings));
}

/** `small` if the file has that check, otherwise `default`. Tests that search a model often or slowly use it. */
export const quickCheckOf = (path: string): string =>
  configurationsOf(path).some(({ name }) => name === "small") ? "small" : "default";

export function modelOf(path: string, { edits, config = quickCheckOf(path), settings = "" }: Variation = {}): Model {
  const program = programOf(path, edits);
  const whole = modelUnit(program);
  const plain = ["default", "small"].includes(config) && settings === "";
  const unit = plain ? whole : { ...whole, declarations: whole.declarations.filter(({ kind }) => kind !== "run") };
  const configuration = configurations(unit).find(({ name }) => name === config);
  if (!configuration) throw new Error(`${path} has no configuration ${config}`);
  return must(lower(program, unit, [...configuration.settings, ...settingsOf(settings)]));
}

export const machineOf = (path: string, variation?: Variation): Machine => createMachine(modelOf(path, variation));

/** Explores `machine` from its initial states, or from the states that `from` gives. */
export async function exploreMachine(
  machine: Machine,
  options: Partial<SearchOptions> = {},
  from?: readonly State[],
): Promise<Explored> {
  const searchable = asSearchable(machine);
  const fired = new Set<string>();
  const outcome = await search(
    {
      ...searchable,
      initial: () => (from ? { states: from, failures: [] } : searchable.initial()),
      expand: (state: State) => {
        const expansion = searchable.expand(state);
        for (const { label } of expansion.steps) fired.add(nameOf(label.action));
        return expansion;
      },
    },
    { watch: supervised(realTime), ...options },
  );
  const { states, transitions } = outcome.statistics;
  const report = (verdict: string): Explored => ({ verdict, states, transitions, fired });
  if (outcome.kind !== "violated") return report(outcome.kind);
  const [first] = outcome.violations;
  if (first.kind === "property") return report(`violates ${first.property}`);
  if (first.kind === "unreached") return report(`does not reach ${first.property}`);
  return report(first.kind === "deadlock" ? "deadlocks" : first.failure.message);
}

export const explore = (path: string, variation?: Variation, options?: Partial<SearchOptions>): Promise<Explored> =>
  exploreMachine(machineOf(path, variation), options);

export const nameOf = (action: Model["actions"][number]): string =>
  action.process ? `${action.process.name}.${action.name}` : action.name;

/**
 * Returns the state after these steps, each written like `s1.timeout`, `s1.requestVote(s2)` or
 * `s2.on RequestVote from s1`.
 */
export function follow(machine: Machine, steps: readonly string[]): State {
  const [first] = machine.initialStates().states;
  if (!first) throw new Error("there is no initial state");
  return steps.reduce((state, step) => {
    const found = machine.expand(state).steps.filter(({ label }) => {
      const values = label.parameters.map(({ value }) => machine.show(value)).join(", ");
      const from = label.envelope ? ` from ${label.envelope.from}` : "";
      return `${label.self}.${label.action.name}${values === "" ? "" : `(${values})`}${from}` === step;
    });
    const [only] = found;
    if (!only || found.length > 1) throw new Error(`${found.length} steps are called ${step}`);
    return only.target;
  }, first);
}
