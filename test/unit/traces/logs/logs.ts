/**
 * Helpers for the trace validation tests: they produce logs of simulated runs at a chosen level of detail, and check
 * logs against models.
 */
import { readFileSync } from "node:fs";
import { dirname, isAbsolute, join, normalize } from "node:path";
import type { Protocol } from "lockstep";
import type { EventLine, HeaderLine, TraceLine } from "../../../../src/base/log/index.ts";
import { planForSeed } from "../../../../src/conformance/simulation/config.ts";
import { runOnce } from "../../../../src/conformance/simulation/run.ts";
import type { RunPlan } from "../../../../src/conformance/simulation/run-plan.ts";
import { type Library, link } from "../../../../src/language/ir/index.ts";
import { parse, type Setting } from "../../../../src/language/syntax/index.ts";
import {
  type ConformanceOutcome,
  type ConformanceRequest,
  conform,
  defaultLimits,
  type Mapping,
  verdictOf as verdictOfLog,
} from "../../../../src/traces/logs/index.ts";
import { offeredGrow } from "../../../offered-grow.ts";
import { simulationConfigOf } from "../../conformance/simulation/simulators.ts";

export const faultFree: Partial<RunPlan> = { faults: [], loss: 0, duplication: 0, reordering: true };

/** Returns the log of a simulated run. `changes` overrides parts of the plan that is derived from the seed. */
export function simulated(protocol: Protocol, seed: number, changes: Partial<RunPlan> = {}): readonly TraceLine[] {
  const lines: TraceLine[] = [];
  const config = simulationConfigOf(protocol);
  const plan = { ...planForSeed(config, seed), ...changes };
  runOnce(config, { seed, plan, write: (line) => lines.push(JSON.parse(line) as TraceLine) });
  return lines;
}

export interface LogDetail {
  readonly order?: HeaderLine["order"];
  /** Whether events keep only their names and arguments. */
  readonly namesOnly?: boolean;
  /** Whether faults are logged. */
  readonly faults?: boolean;
}

export const isEvent = (line: TraceLine): line is EventLine => "action" in line;
export const isHeader = (line: TraceLine): line is HeaderLine => "trace" in line;

/** Returns the same run, logged in less detail. */
export function withDetail(
  lines: readonly TraceLine[],
  { order = ["vc"], namesOnly = false, faults = true }: LogDetail,
): readonly TraceLine[] {
  return lines.flatMap((line): readonly TraceLine[] => {
    if (isHeader(line)) {
      const logged = namesOnly ? { variables: [], args: true, msg: false, pre: false } : line.logged;
      return [{ ...line, order, logged: { ...line.logged, ...logged, faults } }];
    }
    if ("fault" in line) {
      if (!faults) return [];
      return line.fault === "restart" && namesOnly ? [{ fault: "restart", node: line.node, i: line.i }] : [line];
    }
    if (!isEvent(line)) return [line];
    const { set, pre, msg, vc, ts, ...rest } = line;
    const details = namesOnly ? {} : { ...(set ? { set } : {}), ...(pre ? { pre } : {}), ...(msg ? { msg } : {}) };
    return [
      {
        ...rest,
        ...details,
        ...(order.includes("vc") && vc ? { vc } : {}),
        ...(order.includes("ts") && ts ? { ts } : {}),
      },
    ];
  });
}

/** Reorders a log as if separate processes had written it: all lines of one node, then all lines of the next. */
export function byNode(lines: readonly TraceLine[]): readonly TraceLine[] {
  const nodeOf = (line: TraceLine) => ("node" in line ? line.node : "gap" in line ? line.gap : "");
  const [header] = lines;
  const nodes = header && isHeader(header) ? header.nodes : [];
  const rest = lines.slice(1).filter((line) => !("end" in line));
  return [
    ...lines.slice(0, 1),
    ...nodes.flatMap((node) => rest.filter((line) => nodeOf(line) === node)),
    ...rest.filter((line) => nodeOf(line) === ""),
    ...lines.filter((line) => "end" in line),
  ];
}

export const linesOf = (text: string): readonly TraceLine[] =>
  text
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line) as TraceLine);

export const textOf = (lines: readonly TraceLine[]): string =>
  lines.map((line) => `${JSON.stringify(line)}\n`).join("");

const library: Library = {
  resolve: (use, from) => (isAbsolute(use) ? use : normalize(join(dirname(from), use))),
  load: (path) => ({ file: parse({ path, text: readFileSync(path, "utf8") }).value, failed: false }),
};

const settingsOf = (text: string): readonly Setting[] => {
  const [check] =
    parse({ path: "settings", text: `model M check c { ${text} } expect holds` }).value?.units[0]?.declarations ?? [];
  return check?.kind === "check" ? check.settings : [];
};

export interface CheckOptions {
  readonly movesToKeep?: number;
  readonly mapping?: Mapping;
  readonly startSizes?: Readonly<Record<string, number>> | undefined;
  /** Model settings, such as `restart.total = 2`. */
  readonly settings?: string;
  readonly limits?: Partial<ConformanceRequest["limits"]>;
  readonly advise?: boolean;
  readonly seekRemedies?: boolean;
  readonly clock?: () => number;
}

const programs = new Map<string, Pick<ConformanceRequest, "program" | "unit">>();

/** Loads a model, given either its path or its source text. */
function programOf(model: string): Pick<ConformanceRequest, "program" | "unit"> {
  const known = programs.get(model);
  if (known) return known;
  const inline: Library = {
    resolve: (use) => use,
    load: (path) => ({ file: parse({ path, text: model }).value, failed: false }),
  };
  const program = (model.includes("\n") ? link("model.spec", inline) : link(model, library)).value;
  const unit = program?.units.find(({ kind }) => kind === "model");
  if (!program || !unit) throw new Error(`${model} does not parse`);
  programs.set(model, { program, unit });
  return { program, unit };
}

export function requestOf(model: string, log: string | Uint8Array, options: CheckOptions = {}): ConformanceRequest {
  const bytes = typeof log === "string" ? new TextEncoder().encode(log) : log;
  return {
    ...programOf(model),
    settings: options.settings === undefined ? [] : settingsOf(options.settings),
    path: "run.jsonl",
    open: () => [bytes],
    mapping: options.mapping ?? {},
    startSizes: new Map(Object.entries(options.startSizes ?? {})),
    limits: { ...defaultLimits, ...options.limits },
    advise: options.advise ?? false,
    seekRemedies: options.seekRemedies ?? false,
    clock: options.clock,
    movesToKeep: options.movesToKeep,
  };
}

/** Without a time limit, a check is never stopped. */
export type Finished = Exclude<ConformanceOutcome, { kind: "stopped" }>;

/** If the log exceeds a size, it is checked once more with the `grow` that the verdict offers. */
export function checkLog(model: string, log: string | Uint8Array, options: CheckOptions = {}): Finished {
  const outcome = conform(requestOf(model, log, options));
  if (outcome.kind === "stopped") throw new Error("the check was stopped");
  const grow = outcome.kind === "held" && offeredGrow(outcome.conformance.result.limits.join());
  return grow ? checkLog(model, log, { ...options, mapping: { ...options.mapping, grow } }) : outcome;
}

/** The verdict as a short string. A log that contradicts itself is also `rejected`. */
export function verdictOf(outcome: ConformanceOutcome): string {
  if (outcome.kind === "stopped") return "stopped";
  if (outcome.kind === "refused") return `refused: ${outcome.diagnostics.map(({ message }) => message).join("; ")}`;
  const { broken } = outcome.conformance.path;
  return broken
    ? `${verdictOfLog(outcome.conformance)}, ${broken.property.name} broken`
    : verdictOfLog(outcome.conformance);
}
