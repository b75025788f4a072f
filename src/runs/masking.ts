/**
 * Masks secrets in the parts of a result that come from the user's code, logs and histories. It runs before layout,
 * which may cut a value into pieces, and leaves paths and the names in the model as they are.
 */
import { cached, type SecretMask } from "../base/support/index.ts";
import type { CampaignResult } from "../conformance/simulation/index.ts";
import type { Finding } from "../conformance/system/index.ts";
import { maskedDiagnostic, secretMask } from "../host/secrets.ts";
import type { Model } from "../language/ir/index.ts";
import type { ComparisonReportInput, ComparisonResult } from "../output/report/conformance/index.ts";
import type { HistoryReport, LogReport, LogSummary } from "../output/report/traces/index.ts";

/** The fields of results that hold places in files, commands and format markers. */
export const ownFields = ["span", "place", "file", "files", "format", "again"];

/** The paths and texts of the files that declare a model. */
export function textsOfModel({ path, actions, variables, properties }: Model): readonly string[] {
  const sources = new Set([...actions, ...variables, ...properties].flatMap(({ span }) => span?.source ?? []));
  return [path, ...Array.from(sources, (source) => [source.path, source.text]).flat()];
}

/** `names` are further paths and names that the report shows. */
export const maskFor = (model: Model, ...names: readonly string[]): SecretMask =>
  secretMask(process.env, [...textsOfModel(model), ...names]);

/** Masks only the named fields, because the others hold machines and their states. */
function withMasked<T extends object>(whole: T, fields: readonly (keyof T)[], mask: SecretMask): T {
  const present = fields.filter((name) => whole[name] !== undefined);
  return { ...whole, ...Object.fromEntries(present.map((name) => [name, mask.data(whole[name], ownFields)])) };
}

type ComparisonFacts = ComparisonReportInput & Pick<ComparisonResult, "model">;

export function maskedComparison<T extends ComparisonFacts>(facts: T): T {
  const mask = maskFor(facts.model, facts.code);
  const { statistics, system }: ComparisonFacts = facts;
  const masked = <One extends Pick<Finding, "failure">>(one: One): One => ({
    ...one,
    failure: withMasked(one.failure, ["explanation"], mask),
  });
  const findings = system?.findings.map((one) => ({ ...masked(one), repeats: one.repeats.map(masked) }));
  return {
    ...withMasked(facts, ["explanation"], mask),
    statistics: system
      ? statistics
      : withMasked(statistics, ["warnings", "readings", "undecidedStep", "undecidedGoalExplanation"], mask),
    ...(system && {
      system: { ...withMasked(system, ["unfinished", "leftovers"], mask), findings, failure: findings![0]?.failure },
    }),
  };
}

export function maskedCampaign(result: CampaignResult, mask: SecretMask): CampaignResult {
  const failure = result.failure && withMasked(result.failure, ["violation", "explanation"], mask);
  return { ...withMasked(result, ["warnings"], mask), ...(failure && { failure }) };
}

/** Masks each string in a line of a log as data, so that its keys and the names of its actions stay. */
export const maskedLogLine = (line: string, mask: SecretMask): string =>
  line.replace(/"[^"\\]*(?:\\.[^"\\]*)*"/g, (quoted) => JSON.stringify(mask.data(JSON.parse(quoted))));

export function maskedHistory(report: HistoryReport, mask: SecretMask): HistoryReport {
  const { result, firstValue, notes } = report;
  const clients = new Map<string, string>();
  const maskClient = (client: string) => cached(clients, client, () => mask.text(client));
  const [warnings, doubts] = [report.warnings, report.doubts].map((all) =>
    all?.map((one) => maskedDiagnostic(one, mask)),
  );
  // A linearization is as long as the history, and a report shows only the client and the text of its operations.
  const partitions = result.partitions.map(({ order, ...rest }) => ({
    ...mask.data(rest),
    order: order.map((operation) => ({ ...operation, client: maskClient(operation.client) })),
  }));
  const masked = { ...result, partitions, misfits: mask.data(result.misfits) };
  return { ...report, ...mask.data({ firstValue, notes }), result: masked, warnings, doubts };
}

export function maskOfLogs(report: LogReport): SecretMask {
  if (report.kind === "stopped") return secretMask(process.env, [report.model, ...report.paths]);
  return maskFor(
    report.conformance.fitted.whole,
    ...(report.kind === "log" ? report.conformance.origins.paths : report.paths),
  );
}

/** The report of a log computes its values on demand, and has no columns that could separate their pieces. */
export function maskedSummary(summary: LogSummary, mask: SecretMask): LogSummary {
  const masked = <T extends { readonly details?: (() => string) | undefined }>(item: T): T => ({
    ...mask.data(item, ownFields),
    ...(item.details && { details: () => mask.text(item.details!()) }),
  });
  return {
    errorCode: summary.errorCode,
    checks: summary.checks.map(masked),
    warnings: summary.warnings.map(masked),
    errors: summary.errors.map((one) => maskedDiagnostic(one, mask)),
    evidence(...given) {
      const { details = [], messages = [] } = summary.evidence(...given);
      const masked = (lines: readonly string[]) => (lines.length > 0 ? [mask.report(lines.join("\n"))] : []);
      return { details: masked(details), messages: masked(messages) };
    },
    record: (wording) => mask.data(summary.record(wording)),
  };
}
