/**
 * `check spec/`: for each theory, checks one model that satisfies it and one that violates it, and records the verdict
 * of each axiom. The theory's other models are checked with `--all`, or if no satisfying example is found. Models are
 * read from `--models`, or from the `models` folder next to the theories' folder. Configurations named `deep` are
 * skipped. With `--config`, `--set` or `--fault`, every model that has those names is checked with them instead.
 */

import { dirname, join } from "node:path";
import type { Diagnostic, Phase, Span } from "../../../base/source/index.ts";
import { Cancelled, type StopReason } from "../../../base/support/index.ts";
import {
  type CheckedAxiom,
  type CheckerSupervisor,
  checkAxioms,
  type Job,
  type NameMatches,
  parseSettings,
  selectJobs,
  skippedWarning,
  uniqueDiagnostics,
  unknownNames,
} from "../../../checker/driver/index.ts";
import { expandPaths, type SpecLibrary } from "../../../host/files.ts";
import { type Configuration, configurations, expectsFailure } from "../../../language/ir/index.ts";
import type { Unit } from "../../../language/syntax/index.ts";
import type { TracedTheory } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { withProgressLine } from "../invocation/progress-host.ts";
import { claimantsIn, theoriesIn } from "./claimants.ts";
import { Examples } from "./examples.ts";
import { type CheckRequest, hidesProgress } from "./requests.ts";
import { TheoryRow } from "./theory-row.ts";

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

interface AxiomTable {
  readonly rows: readonly TracedTheory[];
  readonly warnings: readonly Diagnostic[];
  /** Set if the table has only the verdicts from before this limit. */
  readonly limit?: StopReason;
}

export async function traceTheories(
  paths: readonly string[],
  folders: readonly string[],
  library: SpecLibrary,
  request: CheckRequest,
  context: CommandContext,
  parent: CheckerSupervisor,
): Promise<Phase<AxiomTable>> {
  const theories = theoriesIn(paths, library);
  const warnings: Diagnostic[] = [];
  const expanded = expandPaths(context.host, folders);
  const diagnostics = [...expanded.diagnostics];
  const watch = parent.child({}, withProgressLine(context.host, "axiom table", hidesProgress(request, context.host)));
  const rows = new Map<Unit, TheoryRow>();
  const table = () => ({
    rows: [...rows.values()].map((row) => row.traced()),
    warnings: uniqueDiagnostics(warnings),
    limit: watch.limit,
  });
  try {
    watch.enter("theories");
    const claimants = expanded.files.flatMap((path, at) => {
      watch.show(`${at + 1} of ${expanded.files.length} files read`);
      const found = claimantsIn(path, theories, library, context.host);
      diagnostics.push(...found.diagnostics);
      warnings.push(...found.namesakes.map(({ model, theory }) => namesakeWarning(model, theory)));
      return found.claimants;
    });
    const { config } = request;
    const settings = parseSettings(request.set, request.fault).value ?? [];
    const isAsWritten = config === undefined && settings.length === 0;
    const examples = new Examples(isAsWritten ? claimants : [], library);
    const withAllProperties = ({ path, model, configuration }: Job): Job | undefined => {
      const choice = { model: model.name, config: configuration.name, only: [], settings, all: false, every: true };
      return watch.child(request).cancellable(() => selectJobs(path, library, choice)).value?.jobs[0];
    };
    const check = async (jobs: readonly Job[], units: readonly Unit[], label: string, continues = true) => {
      watch.show(label);
      await watch.pauseOrThrow();
      const asked = { ...request, continue: continues, compares: request.all };
      const checked = await checkAxioms(jobs, units, asked, () => watch.part(label, request), withAllProperties);
      warnings.push(...checked.flatMap((one) => one.warnings));
      return checked;
    };
    for (const [at, { path, unit }] of theories.entries()) {
      const label = `${at + 1} of ${theories.length}, ${unit.name.text}`;
      const [good, bad] = [examples.satisfying(unit), examples.violating(unit)];
      const kept = good ? await check([good], [unit], label) : [];
      rows.set(unit, new TheoryRow(path, unit, kept, bad ? await check([bad], [unit], label, false) : []));
    }
    const matches: NameMatches[] = [];
    let hasChecks = false;
    const checksEveryModel = request.all || !isAsWritten;
    const isRequested = ({ name }: Configuration): boolean => config?.includes(name) ?? name !== "deep";
    const hint = "check the model's own file with `--all`";
    for (const [at, { path, unit, theories: claimed, inherited, isFlawed, isVariant }] of claimants.entries()) {
      const requested = configurations(unit).filter(isRequested);
      if (checksEveryModel) for (const theory of claimed) rows.get(theory)?.expect(unit, requested);
      let selection = config;
      // A buggy variant inherits the `satisfies` clauses of its base, but claims them only where it expects no failure.
      if (isFlawed && isVariant) {
        for (const { name, span } of config ? requested.filter(expectsFailure) : [])
          warnings.push(notChecked(span, `${unit.name.text} (${name})`, "it is a variant with a known bug", hint));
        selection = requested.filter((one) => !expectsFailure(one)).map(({ name }) => name);
        if (!checksEveryModel || selection.length === 0) continue;
      }
      const open = claimed.filter(
        (theory) => checksEveryModel || inherited.includes(theory) || !rows.get(theory)?.isSatisfied,
      );
      for (const theory of claimed) if (!open.includes(theory)) rows.get(theory)?.skipped.push(unit.name.text);
      if (open.length === 0) continue;
      const names = { model: unit.name.text, config: selection, only: [], settings, skips: !isAsWritten };
      const choice = { ...names, all: true, continue: true, judgesEach: true, families: config === undefined };
      const selected = watch.child(request).cancellable(() => selectJobs(path, library, choice));
      diagnostics.push(...selected.diagnostics);
      if (!selected.value) continue;
      const { jobs, checks } = selected.value;
      for (const { name, configuration } of jobs.length === 0 ? checks : [])
        warnings.push(notChecked(configuration.span, `every member of ${name}`, "it is a family", hint));
      matches.push(selected.value);
      hasChecks ||= checks.length > 0;
      for (const candidates of config ? jobs.map((job) => [job]) : [jobs]) {
        const checked = await check(candidates, open, `${at + 1} of ${claimants.length}, ${unit.name.text}`);
        // A variant may leave the claims that it inherits to its base.
        if (!isVariant) warnings.push(...unlistedWarnings(unit, open, checked));
        for (const theory of open)
          if (isAsWritten) rows.get(theory)?.add(checked);
          else rows.get(theory)?.addRequested(checked);
      }
    }
    const unknown = unknownNames(matches, {}, hasChecks);
    if (unknown.length > 0) return { diagnostics: [...diagnostics, ...unknown] };
    context.warn(matches.flatMap(({ skipped }) => skipped.map(skippedWarning)));
    return { value: table(), diagnostics: uniqueDiagnostics([...diagnostics, ...examples.diagnostics]) };
  } catch (error) {
    if (!(error instanceof Cancelled) || rows.size === 0) throw error;
    return { value: { ...table(), limit: error.limit }, diagnostics: uniqueDiagnostics(diagnostics) };
  } finally {
    watch.end();
  }
}

const notChecked = (span: Span, what: string, reason: string, hint: string): Diagnostic => ({
  rule: "no-effect",
  span,
  message: `the axiom table does not check ${what}, because ${reason}`,
  hint,
});

const namesakeWarning = ({ name }: Unit, theory: Unit): Diagnostic =>
  notChecked(
    name.span,
    `${theory.name.text} in ${name.text}`,
    `the model takes that theory from \`${theory.span.source.path}\``,
    "pass that path too, or change the model's `use`",
  );

/** Warns of each theory of which the model claims axioms, but checks none. */
const unlistedWarnings = (
  { name }: Unit,
  theories: readonly Unit[],
  checked: readonly CheckedAxiom[],
): readonly Diagnostic[] =>
  theories.flatMap((theory) => {
    const claimed = checked.filter(
      ({ axiom, verdict: { kind } }) =>
        theory.declarations.includes(axiom) && kind !== "unclaimed" && kind !== "excepted",
    );
    if (claimed.length === 0 || claimed.some(({ verdict }) => verdict.kind !== "unchecked")) return [];
    const hint = "add them to a `checks` clause, or select a configuration that has them with `--config`";
    return [notChecked(name.span, `${theory.name.text} in ${name.text}`, "`checks` leaves out its axioms", hint)];
  });
