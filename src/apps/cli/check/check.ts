/**
 * `check PATH…`: reads the files, explores the selected configurations in turn, and prints each result. Without
 * `--all`, the exit code reflects the verdict. With `--all`, it reflects whether every expectation in the files was
 * met.
 */

import { parseSettings } from "../../../api/internal/settings.ts";
import { type Diagnostic, worthTelling } from "../../../base/source/index.ts";
import {
  checkJob,
  type Family,
  isJob,
  type Job,
  type Lack,
  limitOf,
  limitsOfJobs,
  selectJobs,
  stopped,
  Watch,
} from "../../../checker/checker/index.ts";
import { createLibrary, expandPaths } from "../../../node/files.ts";
import {
  type Checked,
  checkedDiagnostic,
  checksOfResult,
  codeOfLimit,
  conclusionOf,
  type ExitCode,
  exitCodes,
  jsonDiagnostic,
  jsonDocument,
  limitTexts,
  plural,
} from "../../../output/report/index.ts";
import { conclude, refuse } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { worldOf } from "../invocation/world.ts";
import { checkFamily } from "./family.ts";
import { type CheckRequest, hidesProgress, jobRequest, mixture } from "./requests.ts";
import { Results } from "./results.ts";
import { checkOfTypes, checkTheories, tellWarnings, tellWellTyped, type WellTyped } from "./theories.ts";

export async function runCheck(request: CheckRequest, context: CommandContext): Promise<ExitCode> {
  const watch = new Watch(context.host, request);
  try {
    return await checkAll(request, context, watch);
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    watch.end();
    return refuse(request, context, [stopped(limit)], codeOfLimit(limit));
  } finally {
    watch.end();
  }
}

async function checkAll(request: CheckRequest, context: CommandContext, watch: Watch): Promise<ExitCode> {
  const settings = parseSettings(request.set, request.fault);
  if (!settings.value) return refuse(request, context, settings.diagnostics, exitCodes.usage);
  if (request.paths.length === 0) {
    const hint = `\`${context.host.command} models/raft.spec\` checks a model; \`${context.host.command} new NAME\` creates a starter model`;
    return refuse(request, context, [{ rule: "usage", message: "no input file", hint }], exitCodes.usage);
  }
  const mixed = mixture(request);
  if (mixed) return refuse(request, context, [mixed], exitCodes.usage);
  const expanded = expandPaths(context.host, request.paths);
  const library = createLibrary(context.host);
  const jobs: (Job | Family)[] = [];
  const theories: WellTyped[] = [];
  const lacking: Lack[] = [];
  let deep = 0;
  let faulty = expanded.diagnostics.length;
  const mistakes: Diagnostic[] = [...expanded.diagnostics];
  for (const path of expanded.files) {
    const before = library.diagnostics.length;
    const choice = { ...request, settings: settings.value, skips: true, families: true };
    const selected = watch.endable(() => selectJobs(path, library, choice));
    const syntax = library.diagnostics.slice(before);
    const found = worthTelling(syntax, selected.diagnostics);
    const told = new Set(mistakes);
    mistakes.push(...found.filter((item) => !told.has(item)));
    if (syntax.length === 0) lacking.push(...(selected.value?.lacking ?? []));
    faulty += found.length > 0 ? 1 : 0;
    if (found.length > 0) continue;
    const jobsHere = selected.value?.jobs ?? [];
    const impossible = request.engine === "compiled" ? watch.endable(() => limitsOfJobs(jobsHere)) : [];
    mistakes.push(...impossible);
    faulty += impossible.length > 0 ? 1 : 0;
    if (impossible.length > 0) continue;
    jobs.push(...(selected.value?.checks ?? []));
    deep += selected.value?.deep ?? 0;
    theories.push(...(selected.value?.theories ?? []));
  }
  if (jobs.length === 0 && theories.length > 0 && mistakes.length === 0) {
    const code = await checkTheories(theories, library, request, context);
    if (code !== undefined) return code;
  }
  if (request.format !== undefined && request.format !== "text" && request.format !== "json") {
    const hint = "pass a theory that has models, or a folder of such theories";
    const mistake: Diagnostic = {
      rule: "usage",
      message: "`--format` applies only to the axiom table of theories",
      hint,
    };
    return refuse(request, context, [...mistakes, mistake], exitCodes.usage);
  }
  // A requested name that no model has is an error. If only some models lack it, they are skipped.
  const skipped = jobs.length > 0 ? lacking : [];
  if (jobs.length === 0) mistakes.push(...lacking.map(({ mistake }) => mistake));
  context.tell(mistakes);
  context.tell(skipped.map(leftOut), "warning");
  watch.end();
  const verdicts: ExitCode[] = [];
  const results = new Results(request, context);
  for (const job of jobs) {
    const first = results.checks.length;
    if (verdicts.includes(exitCodes.interrupted)) results.checks.push(unchecked(job, "interrupted"));
    else {
      await checkOne(job, request, context, results);
      verdicts.push(conclusionOf(results.checks.slice(first)).exit);
    }
  }
  if (!request.json && !request.quiet && !request.asRun) tellWellTyped(theories, context);
  const unreported = theories.map((one) => ({ ...one, warnings: results.unreported(one.warnings) }));
  const warned = tellWarnings(unreported, request, context);
  results.saveCoverage();
  mistakes.push(...results.mistakes);
  if (!request.json && (jobs.length > 1 || deep > 0) && !request.quiet) summary(verdicts, faulty, deep, context);
  const listed = theories.map((theory) => ({ file: theory.path, theory: theory.name }));
  return conclude(request, context, {
    errors: mistakes,
    warnings: results.warnings,
    checks: [
      ...results.checks,
      ...theories.map(checkOfTypes),
      ...warned.checks,
      ...skipped.map(
        ({ model, mistake }): Checked => ({
          suite: model,
          name: "all properties",
          file: "",
          verdict: "not requested",
          reason: mistake.message,
        }),
      ),
      ...results.unwritten.map((error) => checkedDiagnostic(error, exitCodes.usage)),
    ],
    json: (conclusion) =>
      jsonDocument(results.json, [...mistakes, ...results.stops], conclusion, {
        ...(results.families.length === 0 ? {} : { families: results.families }),
        ...(listed.length === 0 ? {} : { theories: listed }),
        ...warned.json,
        ...(skipped.length === 0
          ? {}
          : { skipped: skipped.map(({ model, mistake }) => ({ model, ...jsonDiagnostic(mistake) })) }),
      }),
  });
}

const leftOut = ({ model, mistake: { rule, span, message } }: Lack): Diagnostic => ({
  rule,
  span,
  message: `${message}; skipping ${model}`,
});

/**
 * Checks one configuration or family and adds it to `results`. If a limit is reached before its search starts, it is
 * recorded as undecided.
 */
async function checkOne(
  job: Job | Family,
  request: CheckRequest,
  context: CommandContext,
  results: Results,
): Promise<void> {
  if (!isJob(job)) return checkFamily(job, request, context, results);
  try {
    const world = worldOf(context.host, job.name, hidesProgress(request, context.host));
    const result = await checkJob(job, jobRequest(request), world);
    results.add(result, checksOfResult(result, request));
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    context.tell([stopped(limit)]);
    results.stops.push(stopped(limit));
    results.checks.push(unchecked(job, limit));
  }
}

const unchecked = ({ name, path, configuration }: Job | Family, limit: "time" | "memory" | "interrupted"): Checked => ({
  suite: name,
  name: "all properties",
  file: path,
  place: configuration.span,
  verdict: "undecided",
  reason: limitTexts[limit],
  cause: limit === "interrupted" ? "interrupt" : undefined,
});

/**
 * Prints the final summary line. `verdicts` has the exit code of each checked configuration, `faulty` counts the files
 * that could not be checked, and `deep` counts the configurations that `--all` skipped.
 */
function summary(verdicts: readonly ExitCode[], faulty: number, deep: number, { print, paint }: CommandContext): void {
  const failed = verdicts.filter((code) => code !== exitCodes.holds).length;
  const outcome = failed === 0 ? "all passed" : `${failed} did not pass`;
  const others = faulty === 0 ? "" : `; ${plural(faulty, "file")} could not be checked`;
  const text = `${plural(verdicts.length, "configuration")} checked, ${outcome}${others}`;
  print(`\n${failed + faulty === 0 ? paint.good(text) : paint.bad(text)}`);
  if (deep > 0) print(paint.faint(`skipped ${plural(deep, "configuration")} named deep; use \`--config deep\``));
}
