/**
 * `code DIR --model FILE`: statically checks that the code has the model's trace points and persists state before it
 * sends. The analyzer is loaded only here, so that other commands do not pay for loading a compiler.
 */

import { againLine, optionNamer } from "../../../base/options/index.ts";
import { type Diagnostic, warningsForConformance } from "../../../base/source/index.ts";
import { parseSettings, selectJobs } from "../../../checker/driver/index.ts";
import type { CodeReport } from "../../../conformance/static/check-code.ts";
import type { CodeFile } from "../../../conformance/static/code.ts";
import { type CodeNames, defaultNames } from "../../../conformance/static/names.ts";
import { createLibrary } from "../../../host/files.ts";
import type { Model } from "../../../language/ir/index.ts";
import {
  agreeingWith,
  type Checked,
  type Conclusion,
  conclusionOf,
  diagnosticText,
  type ExitCode,
  exitCodes,
  type JsonResult,
  jsonDiagnostic,
  jsonDocument,
  judgeWarnings,
  omissionFacts,
  plural,
  rounded,
  undecidedFacts,
  type VerdictSummary,
  verdictSummary,
  verdictTone,
} from "../../../output/report/index.ts";
import { withinLimit } from "../../../runs/within-limit.ts";
import { conclude, concludeWithErrors } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import type { ReportRequest } from "../invocation/reports.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { checksOfCode, lineOf } from "./code-checks.ts";
import { readCodeFiles } from "./code-files.ts";
import { loadCodeReader } from "./code-reader.ts";

interface CodeRequest extends ReportRequest {
  readonly paths: readonly string[];
  readonly model: string;
  readonly tracePoint: readonly string[];
  readonly update: readonly string[];
  readonly persist: readonly string[];
  readonly restore: readonly string[];
  readonly send: readonly string[];
  readonly variable: readonly string[];
  readonly untraced: readonly string[];
  readonly unchecked: readonly string[];
  readonly set: readonly string[];
  readonly strict?: boolean;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

export const code: Subcommand = {
  declare(command, call) {
    command
      .description("Statically check code against a model: trace points, and persistence before sending")
      .argument("<paths...>", "TypeScript or JavaScript files or folders")
      .action((paths: string[], options: Omit<CodeRequest, "paths">) =>
        call((context) => checkCodeOf({ ...options, paths }, context)),
      );
  },
};

async function checkCodeOf(request: CodeRequest, context: CommandContext): Promise<ExitCode> {
  const { host, paint, width } = context;
  const variables = parseVariables(request.variable);
  if (variables.diagnostics.length > 0)
    return concludeWithErrors(request, context, variables.diagnostics, exitCodes.usage);
  const opened = withinLimit(host, {}, () => openModel(request, context));
  if (!opened.model) return concludeWithErrors(request, context, opened.diagnostics, opened.exit);
  const { model, name } = opened;
  const unknown = unknownVariables([...variables.pairs.keys(), ...request.unchecked], model);
  if (unknown.length > 0) return concludeWithErrors(request, context, unknown, exitCodes.usage);
  const { files, diagnostics } = readCodeFiles(host, request.paths);
  if (diagnostics.length > 0) return concludeWithErrors(request, context, diagnostics, exitCodes.usage);
  context.warn(warningsForConformance(model.warnings), !request.json && !request.quiet);

  const started = host.now();
  const reader = await loadCodeReader(host);
  if ("diagnostic" in reader) return concludeWithErrors(request, context, [reader.diagnostic], exitCodes.usage);
  const names: CodeNames = {
    trace: request.tracePoint.length > 0 ? request.tracePoint : defaultNames.trace,
    update: request.update.length > 0 ? request.update : defaultNames.update,
    persist: request.persist.length > 0 ? request.persist : defaultNames.persist,
    send: request.send.length > 0 ? request.send : defaultNames.send,
    restore: request.restore,
    variables: variables.pairs,
    untraced: request.untraced,
  };
  const report = withinLimit(host, {}, () => reader.checkCode(files, model, names));
  if (report.errors.length > 0) return concludeWithErrors(request, context, report.errors, exitCodes.input);
  const absent = absentFunctions(request, files);
  if (absent.length > 0 && report.findings.length === 0)
    return concludeWithErrors(request, context, absent, exitCodes.usage);
  // A name that matches nothing may be the cause of the findings.
  context.warn(absent.map((one) => ({ ...one, severity: "note" })));
  const seconds = (host.now() - started) / 1000;
  const checks = checksOfCode(report, model, request.paths[0] ?? "", request.unchecked);
  const judged = judgeWarnings(checks, context.warnings.all, request);
  const found = conclusionOf(checks).verdict;
  const verdict = found === "holds" && judged.failing.length > 0 ? "undecided" : found;
  const summary = summarize(
    request,
    report,
    judged.checks,
    name,
    files.filter((file) => file.isChecked).length,
    host.command,
  );
  if (!request.json && (verdict !== "holds" || !request.quiet))
    context.verdicts.print(context, summary, {
      details: report.findings.map((one) => diagnosticText(one, paint, width)),
    });
  const record = { ...jsonResult(request, report, model, seconds, verdict), summary };
  return conclude(request, context, {
    strict: request.strict,
    checks: checks.map((check, at) => (at === 0 ? { ...check, seconds } : check)),
    json: (conclusion) => jsonDocument(agreeingWith(conclusion.checks, [record], "unknown"), [], conclusion),
  });
}

/** Returns an error for each function that an option names, and that the code does not mention. */
function absentFunctions(request: CodeRequest, files: readonly CodeFile[]): readonly Diagnostic[] {
  const words = new Set(files.flatMap(({ source }) => source.text.match(/[\p{L}\p{N}_$]+/gu) ?? []));
  return (["tracePoint", "update", "persist", "restore", "send"] as const).flatMap((option) =>
    request[option]
      .filter((name) => name.split(/[.#]/).some((word) => word !== "" && !words.has(word)))
      .map(
        (name): Diagnostic => ({
          rule: "ignored-option",
          message: `${optionNamer("code", "flags")(option, name)} matches nothing in the code`,
          hint: "check the spelling, or pass the files that use it",
        }),
      ),
  );
}

function openModel(request: CodeRequest, context: CommandContext) {
  const failed = (diagnostics: readonly Diagnostic[], exit: ExitCode) => ({
    diagnostics,
    exit,
    model: undefined,
    name: "",
  });
  const settings = parseSettings(request.set, []);
  if (!settings.value) return failed(settings.diagnostics, exitCodes.usage);
  if (context.host.kind(request.model) !== "file")
    return failed([{ rule: "missing-file", message: `no such file: \`${request.model}\`` }], exitCodes.usage);
  const library = createLibrary(context.host);
  const selected = selectJobs(request.model, library, {
    all: false,
    only: [],
    settings: settings.value,
    isForCode: true,
  });
  const diagnostics = [...library.diagnostics, ...selected.diagnostics];
  const [job, another] = selected.value?.jobs ?? [];
  if (diagnostics.length > 0) return failed(diagnostics, exitCodeOfErrors(diagnostics));
  if (!job || another) {
    const message = `\`${request.model}\` has ${job ? "several models" : "no model"}; checking code requires exactly one`;
    return failed([{ rule: "usage", message }], exitCodes.usage);
  }
  return { model: job.model, name: job.model.name, diagnostics: [], exit: exitCodes.holds as ExitCode };
}

function parseVariables(texts: readonly string[]) {
  const pairs = new Map<string, string>();
  const diagnostics: Diagnostic[] = [];
  for (const text of texts) {
    const [, variable, name] = /^\s*([\p{L}_][\p{L}\p{N}_.]*)\s*=\s*([\p{L}_$][\p{L}\p{N}_$]*)\s*$/u.exec(text) ?? [];
    if (variable === undefined || name === undefined)
      diagnostics.push({
        rule: "usage",
        message: `invalid value \`${text}\` for \`--variable\`; expected MODEL=CODE`,
        hint: "for example, `--variable log=entries`",
      });
    else pairs.set(variable, name);
  }
  return { pairs, diagnostics };
}

const durableOf = (model: Model): readonly string[] =>
  model.variables.filter(({ storage, role }) => storage === "durable" && role === "field").map(({ name }) => name);

function unknownVariables(names: readonly string[], model: Model): readonly Diagnostic[] {
  const known = durableOf(model);
  return names
    .filter((name) => !known.includes(name))
    .map((name) => ({
      rule: "usage",
      message: `${model.name} has no durable variable \`${name}\``,
      expected: known.length === 0 ? "none, since the model has no durable variables" : known.join(", "),
    }));
}

/** It counts what was analyzed, so that a run that found nothing to check does not look like a pass. */
function summarize(
  request: CodeRequest,
  report: CodeReport,
  checks: readonly Checked[],
  name: string,
  files: number,
  command: string,
): VerdictSummary {
  const { actions, points, findings, durability } = report;
  const { changed, sends, persists, excuses } = durability;
  const outcome = {
    bad: `does not conform to ${name} (${plural(findings.length, "finding")})`,
    good: `conforms to ${name}, as far as static analysis can tell`,
    open: `was only partly checked against ${name}`,
  }[verdictTone(checks)];
  return verdictSummary(checks, {
    headline: `${request.paths.join(", ")} ${outcome}`,
    figures: [plural(files, "file")],
    checked: [
      `${plural(points, "trace point")} against ${plural(actions, "action")}`,
      `the order of ${plural(sends, "send")} and ${plural(persists, "write")}`,
      changed.length > 0 && `persistence of ${changed.join(", ")}`,
    ],
    leftOut: [
      ...excuses.map(({ span, reason }) => `marked as not durable at ${lineOf(span)}: ${reason}`),
      ...undecidedFacts(checks),
      ...omissionFacts(checks),
      findings.length === 0 && "what the code does when it runs",
    ],
    next: [actions > 0 && points === 0 && "pure `step` functions need no trace points: check them with `compare`"],
    again: findings.length > 0 ? againLine(command, "code", request.paths, request) : undefined,
  });
}

function jsonResult(
  request: CodeRequest,
  report: CodeReport,
  model: Model,
  seconds: number,
  verdict: Conclusion["verdict"],
): JsonResult {
  const { changed, unseen, sends, persists, excuses, unfollowed } = report.durability;
  return {
    file: request.paths.join(", "),
    model: model.name,
    config: "default",
    params: {},
    verdict: verdict === "violated" ? "rejected" : verdict === "holds" ? "accepted" : "unknown",
    actions: report.actions,
    tracePoints: report.points,
    sends,
    writes: persists,
    durable: changed,
    notChecked: unseen,
    notFollowed: unfollowed.map(({ variable, span, reason }) => ({ variable, place: lineOf(span), reason })),
    excuses: excuses.map(({ span, reason }) => ({ place: lineOf(span), reason })),
    findings: report.findings.map(jsonDiagnostic),
    seconds: rounded(seconds),
  };
}
