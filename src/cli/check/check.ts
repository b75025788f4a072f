/**
 * `check PATH…`: reads the files, explores the chosen configurations one after the other, and prints what came of each.
 * Without `--all` the exit code is the verdict's; with it, whether every expectation of the files was met.
 */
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
} from "../../checker/index.ts";
import { jsonDiagnostic, jsonDocument, plural } from "../../report/index.ts";
import { type Diagnostic, worthTelling } from "../../source/index.ts";
import { createLibrary, expandPaths } from "../host/files.ts";
import type { CommandContext } from "../invocation/context.ts";
import { codeOfLimit, type ExitCode, exitCodes, worst } from "../invocation/exit.ts";
import { mistakeCode } from "../invocation/mistakes.ts";
import { saveReports } from "../invocation/reports.ts";
import { parseSettings } from "../invocation/settings.ts";
import { worldOf } from "../invocation/world.ts";
import { checkFamily } from "./family.ts";
import { type CheckRequest, hidesProgress, jobRequest, mixture } from "./requests.ts";
import { Results } from "./results.ts";
import { checkTheories, tellWellTyped, type WellTyped } from "./theories.ts";

export async function runCheck(request: CheckRequest, context: CommandContext): Promise<ExitCode> {
  const watch = new Watch(context.host, request);
  try {
    return await checkAll(request, context, watch);
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    watch.end();
    return refuse([stopped(limit)], request, context, codeOfLimit(limit));
  } finally {
    watch.end();
  }
}

async function checkAll(request: CheckRequest, context: CommandContext, watch: Watch): Promise<ExitCode> {
  const settings = parseSettings(request.set, request.fault);
  if (!settings.value) return refuse(settings.diagnostics, request, context, exitCodes.usage);
  if (request.paths.length === 0) {
    const hint = `\`${context.host.command} models/raft.spec\` checks a model, \`${context.host.command} new NAME\` writes a first one`;
    return refuse([{ rule: "usage", message: "no file was given", hint }], request, context, exitCodes.usage);
  }
  const mixed = mixture(request);
  if (mixed) return refuse([mixed], request, context, exitCodes.usage);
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
    const hint = "give a theory, or a folder of theories, that has models";
    const mistake: Diagnostic = { rule: "usage", message: "`--format` is about the table of theories", hint };
    return refuse([...mistakes, mistake], request, context, exitCodes.usage);
  }
  // What no model has is a mistake; what some lack leaves those out.
  const skipped = jobs.length > 0 ? lacking : [];
  if (jobs.length === 0) mistakes.push(...lacking.map(({ mistake }) => mistake));
  context.tell(mistakes);
  context.tell(skipped.map(leftOut), "warning");
  watch.end();
  const verdicts: ExitCode[] = [];
  const results = new Results(request, context);
  for (const job of jobs) {
    if (isJob(job)) {
      const world = worldOf(context.host, job.name, hidesProgress(request, context.host));
      verdicts.push(results.add(await checkJob(job, jobRequest(request), world)));
    } else verdicts.push(await checkFamily(job, request, context, results));
    if (verdicts.at(-1) === exitCodes.interrupted) break;
  }
  if (!request.json && !request.quiet && !request.asRun) tellWellTyped(theories, context);
  results.saveCoverage();
  mistakes.push(...results.mistakes);
  const found = worst([...mistakes.map(mistakeCode), results.code, ...verdicts]);
  const code = saveReports(request, results.checks, mistakes, found, context);
  if (request.json) {
    const listed = theories.map((theory) => ({ file: theory.path, theory: theory.name }));
    context.host.output.write(
      jsonDocument(results.json, mistakes, code, {
        ...(results.families.length === 0 ? {} : { families: results.families }),
        ...(listed.length === 0 ? {} : { theories: listed }),
        ...(skipped.length === 0
          ? {}
          : { skipped: skipped.map(({ model, mistake }) => ({ model, ...jsonDiagnostic(mistake) })) }),
      }),
    );
  } else if ((jobs.length > 1 || deep > 0) && !request.quiet) summary(verdicts, faulty, deep, context);
  return code;
}

const leftOut = ({ model, mistake: { rule, span, message } }: Lack): Diagnostic => ({
  rule,
  span,
  message: `${message}: ${model} is left out`,
});

function refuse(
  diagnostics: readonly Diagnostic[],
  request: CheckRequest,
  context: CommandContext,
  code: ExitCode,
): ExitCode {
  if (request.json) context.host.output.write(jsonDocument([], diagnostics, code));
  context.tell(diagnostics);
  return saveReports(request, [], diagnostics, code, context);
}

/** `verdicts`: the codes of what was checked; `faulty`: how many files could not be; `deep`: what `--all` left out. */
function summary(verdicts: readonly ExitCode[], faulty: number, deep: number, { print, paint }: CommandContext): void {
  const failed = verdicts.filter((code) => code !== exitCodes.holds).length;
  const outcome = failed === 0 ? "all as they should be" : `${failed} not as they should be`;
  const others = faulty === 0 ? "" : `; ${plural(faulty, "file")} could not be checked`;
  const text = `${plural(verdicts.length, "configuration")} checked, ${outcome}${others}`;
  print(`\n${failed + faulty === 0 ? paint.good(text) : paint.bad(text)}`);
  if (deep > 0) print(paint.faint(`${deep} called deep left out: \`--config deep\``));
}
