/**
 * `check spec/`: for each theory, checks one model that satisfies it and one that violates it, and records the verdict
 * of each axiom. The theory's other models are checked with `--all`, or if no satisfying example is found. Models are
 * read from `--models`, or from the `models` folder next to the theories' folder. Configurations named `deep` are
 * skipped. With `--config`, `--set` or `--fault`, every model that has those names is checked with them instead.
 */

import { dirname, join } from "node:path";
import type { Phase } from "../../../base/source/index.ts";
import {
  checkAxioms,
  type Job,
  type NameMatches,
  parseSettings,
  Supervisor,
  selectJobs,
  skippedWarning,
  uniqueDiagnostics,
  unknownNames,
} from "../../../checker/driver/index.ts";
import { Cancelled } from "../../../checker/search/index.ts";
import { expandPaths, readSource, type SpecLibrary } from "../../../host/files.ts";
import { configurations, defaultConfiguration, link } from "../../../language/ir/index.ts";
import type { Unit } from "../../../language/syntax/index.ts";
import type { TracedTheory } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { withProgressLine } from "../invocation/progress-host.ts";
import { withinLimit } from "../invocation/within-limit.ts";
import { type ClaimingModel, Examples, expectsFailure } from "./examples.ts";
import { type CheckRequest, hidesProgress } from "./requests.ts";
import { TheoryRow } from "./theory-row.ts";

interface Theory {
  readonly path: string;
  readonly unit: Unit;
}

/** Returns the folders to search for models of these theories. */
export function modelFolders(
  paths: readonly string[],
  { models }: CheckRequest,
  { host }: CommandContext,
): readonly string[] {
  if (models.length > 0) return models;
  const siblings = paths.map((path) => join(dirname(path), "..", "models"));
  return [...new Set(siblings)].filter((folder) => host.kind(folder) === "folder");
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
      unit.kind === "theory" && !isOnlyObject(unit) && unit.name.text !== "LegacyPaxosSafety" ? [{ path, unit }] : [],
    ),
  );
  const expanded = expandPaths(context.host, folders);
  const diagnostics = [...expanded.diagnostics];
  const watch = new Supervisor(withProgressLine(context.host, "axiom table", hidesProgress(request, context.host)), {});
  try {
    watch.enter("theories");
    const claimants = expanded.files.flatMap((path, at) => {
      watch.show(`${at + 1} of ${expanded.files.length} files read`);
      const before = library.diagnostics.length;
      const found = claimingModelsIn(path, theories, library);
      // An error may hide a model's claim, and the table must not pass without that model.
      if (found.length > 0 || namesTheory(path, theories, context))
        diagnostics.push(...library.diagnostics.slice(before), ...link(path, library).diagnostics);
      return found;
    });
    const { config } = request;
    const settings = parseSettings(request.set, request.fault).value ?? [];
    const isAsWritten = config === undefined && settings.length === 0;
    const examples = new Examples(isAsWritten ? claimants : [], library);
    const check = async (jobs: readonly Job[], units: readonly Unit[], label: string, continues = true) => {
      watch.show(label);
      if (await watch.pause()) throw new Cancelled("interrupted");
      return checkAxioms(jobs, units, { ...request, continue: continues }, () => watch.part(label));
    };
    const rows = new Map<Unit, TheoryRow>();
    for (const [at, { path, unit }] of theories.entries()) {
      const label = `${at + 1} of ${theories.length}, ${unit.name.text}`;
      const [good, bad] = [examples.satisfying(unit), examples.violating(unit)];
      const kept = good ? await check([good], [unit], label) : [];
      rows.set(unit, new TheoryRow(path, unit, kept, bad ? await check([bad], [unit], label, false) : []));
    }
    const matches: NameMatches[] = [];
    let hasChecks = false;
    for (const [at, { path, unit, theories: claimed, isFlawed, isVariant }] of claimants.entries()) {
      // A buggy variant inherits the `satisfies` clauses of its base, but is not a model of the theory.
      if (isFlawed && isVariant) continue;
      const open = claimed.filter((theory) => request.all || !isAsWritten || !rows.get(theory)?.isSatisfied);
      for (const theory of claimed) if (!open.includes(theory)) rows.get(theory)?.skipped.push(unit.name.text);
      if (open.length === 0) continue;
      const names = { model: unit.name.text, config, only: [], settings, skips: !isAsWritten };
      const choice = { ...names, all: true, continue: true, families: config === undefined };
      const selected = withinLimit(context.host, request, () => selectJobs(path, library, choice));
      diagnostics.push(...selected.diagnostics);
      if (!selected.value) continue;
      const { jobs } = selected.value;
      matches.push(selected.value);
      hasChecks ||= jobs.length > 0;
      for (const candidates of config ? jobs.map((job) => [job]) : [jobs]) {
        const checked = await check(candidates, open, `${at + 1} of ${claimants.length}, ${unit.name.text}`);
        for (const theory of open)
          if (isAsWritten) rows.get(theory)?.add(checked);
          else rows.get(theory)?.addRequested(checked);
      }
    }
    const unknown = unknownNames(matches, {}, hasChecks);
    if (unknown.length > 0) return { diagnostics: [...diagnostics, ...unknown] };
    context.warn(matches.flatMap(({ skipped }) => skipped.map(skippedWarning)));
    return {
      value: [...rows.values()].map((row) => row.traced()),
      diagnostics: uniqueDiagnostics([...diagnostics, ...examples.diagnostics]),
    };
  } finally {
    watch.end();
  }
}

/** Whether a file's text has a `satisfies` clause for one of these theories. Works on files with errors. */
function namesTheory(path: string, theories: readonly Theory[], { host }: CommandContext): boolean {
  const read = readSource(host, path);
  const claims = "source" in read ? [...read.source.text.matchAll(/^\s*satisfies\s+([\p{L}\p{N}_]+)/gmu)] : [];
  return claims.some(([, name]) => theories.some(({ unit }) => unit.name.text === name));
}

function claimingModelsIn(path: string, all: readonly Theory[], library: SpecLibrary): readonly ClaimingModel[] {
  const { value: program } = link(path, library);
  return (program?.units ?? []).flatMap((unit) => {
    const theories = satisfied(unit, all, program?.theories);
    if (unit.kind !== "model" || theories.length === 0) return [];
    const isFlawed = expectsFailure(defaultConfiguration(configurations(unit)));
    return [{ path, unit, theories, isFlawed, isVariant: program?.variants.has(unit.name.text) === true }];
  });
}

/** Returns the subset of `theories` that the model claims to satisfy. */
function satisfied(
  unit: Unit,
  theories: readonly Theory[],
  known: ReadonlyMap<string, Unit> | undefined,
): readonly Unit[] {
  const names = unit.declarations.flatMap((item) => (item.kind === "satisfies" ? [item.target.text] : []));
  return theories.flatMap(({ unit: theory }) =>
    names.some((name) => known?.get(name)?.span === theory.span) ? [theory] : [],
  );
}

/** Whether a theory declares only objects and no axioms for a model to satisfy. */
const isOnlyObject = ({ declarations }: Unit): boolean =>
  declarations.some(({ kind }) => kind === "object") && declarations.every(({ kind }) => kind !== "property");
