/**
 * `check spec/`: what became of each axiom in the models that satisfy its theory. Models are looked for in the folder
 * `models` beside the theories, or where `--models` says; configurations called `deep` are left out.
 */
import { dirname, join } from "node:path";
import { axiomsOf, type CheckedAxiom, checkAxioms, type Job, selectJobs } from "../../checker/index.ts";
import { citations, configurations, link } from "../../ir/index.ts";
import { type Claim, type TracedTheory, within } from "../../report/index.ts";
import { type Diagnostic, type Phase, positionAt, type Span } from "../../source/index.ts";
import type { PropertyDeclaration, Unit } from "../../syntax/index.ts";
import { expandPaths, type SpecLibrary } from "../host/files.ts";
import type { CommandContext } from "../invocation/context.ts";
import { worldOf } from "../invocation/world.ts";
import type { CheckRequest } from "./requests.ts";

interface Theory {
  readonly path: string;
  readonly unit: Unit;
}

/** The folders in which models of these theories are looked for. */
export function modelFolders(
  paths: readonly string[],
  { models }: CheckRequest,
  { host }: CommandContext,
): readonly string[] {
  if (models.length > 0) return models;
  const beside = paths.map((path) => join(dirname(path), "..", "models"));
  return [...new Set(beside)].filter((folder) => host.kind(folder) === "folder");
}

export async function traceTheories(
  paths: readonly string[],
  folders: readonly string[],
  library: SpecLibrary,
  request: CheckRequest,
  context: CommandContext,
): Promise<Phase<readonly TracedTheory[]>> {
  const theories = paths.flatMap((path) =>
    (library.open(path)?.units ?? []).flatMap((unit) =>
      unit.kind === "theory" && !isOnlyObject(unit) ? [{ path, unit }] : [],
    ),
  );
  const expanded = expandPaths(context.host, folders);
  const diagnostics: Diagnostic[] = [...expanded.diagnostics];
  const claims = new Map<PropertyDeclaration, Claim[]>();
  const watched = (job: Job) => worldOf(context.host, job.name, request.quiet || request.json);
  for (const path of expanded.files) {
    const before = library.diagnostics.length;
    const program = link(path, library);
    for (const unit of program.value?.units ?? []) {
      const spoken = satisfied(unit, theories, program.value?.theories);
      if (unit.kind !== "model" || spoken.length === 0) continue;
      if (program.value?.variants.has(unit.name.text) && isBroken(unit)) continue;
      const choice = { all: true, continue: true, families: true, only: [], settings: [], model: unit.name.text };
      const selected = selectJobs(path, library, choice);
      diagnostics.push(...library.diagnostics.slice(before), ...selected.diagnostics);
      for (const checked of await checkAxioms(selected.value?.jobs ?? [], spoken, request, watched))
        claims.set(checked.axiom, [...(claims.get(checked.axiom) ?? []), claimOf(checked)]);
    }
  }
  return { value: theories.map((theory) => traced(theory, claims)), diagnostics };
}

/** A variant that is there to violate something inherits what its base satisfies, and is no model of it. */
function isBroken(unit: Unit): boolean {
  const all = configurations(unit);
  const standard = all.find(({ name }) => name === "default") ?? all[0];
  return standard?.outcomes.some(({ kind }) => kind === "violates" || kind === "deadlocks") ?? false;
}

/** Those of `theories` that the model says it satisfies. */
function satisfied(
  unit: Unit,
  theories: readonly Theory[],
  known: ReadonlyMap<string, Unit> | undefined,
): readonly Unit[] {
  const names = unit.declarations.flatMap((item) => (item.kind === "satisfies" ? [item.target.text] : []));
  return theories.flatMap(({ unit: theory }) => (names.some((name) => known?.get(name) === theory) ? [theory] : []));
}

const claimOf = ({ job, statistics, verdict }: CheckedAxiom): Claim => ({
  model: job.model.name,
  path: job.path,
  config: job.configuration.name,
  within: within(job.model, statistics),
  verdict,
});

function traced({ path, unit }: Theory, claims: ReadonlyMap<PropertyDeclaration, readonly Claim[]>): TracedTheory {
  const cites = citations(unit.cites);
  return {
    name: unit.name.text,
    path,
    line: lineOf(unit.name.span),
    cites,
    axioms: axiomsOf(unit).map((axiom) => ({
      name: axiom.name.text,
      form: axiom.modifier === "step" ? "step axiom" : "axiom",
      line: lineOf(axiom.name.span),
      cites: axiom.cites.length > 0 ? citations(axiom.cites) : cites,
      claims: claims.get(axiom) ?? [],
    })),
  };
}

const lineOf = ({ source, start }: Span): number => positionAt(source, start).line;

/** It has nothing for a model to satisfy. */
const isOnlyObject = ({ declarations }: Unit): boolean =>
  declarations.some(({ kind }) => kind === "object") && declarations.every(({ kind }) => kind !== "property");
