/** Loads the code that `compare` and `simulate` check: a protocol definition, programs given with `--run`, or both. */

import { resolve } from "node:path";
import { shellQuote } from "../../../base/options/index.ts";
import type { Stop } from "../../../base/row-search/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { withReplacedCode } from "../../../conformance/compare/index.ts";
import type { Processes, Protocol } from "../../../conformance/protocol/definition/index.ts";
import type { InputRecorder } from "../../../host/code-inputs/input-recorder.ts";
import type { Host } from "../../../host/host.ts";
import { programIn } from "../../../host/program.ts";
import { stoppedWhileLoading } from "../../../output/report/conformance/index.ts";
import { type Checked, type ExitCode, exitCodes, verdictSummary } from "../../../output/report/index.ts";
import type { NotCompared } from "../../../runs/comparison.ts";
import { type LoadedProtocol, type LoadedSystem, loadDefinition, withSettings } from "../../../runs/definition.ts";
import { knownFailureFiles } from "../../../runs/known-failures.ts";
import { conclude } from "./conclude.ts";
import type { CommandContext } from "./context.ts";
import type { ReportRequest } from "./reports.ts";

export interface CodeRequest {
  readonly model?: string;
  readonly json?: boolean;
  /** The values of `--run`, such as `Server=python3 server.py`. */
  readonly run: readonly string[];
  /** The values of `--uncompared`, such as `votesGranted,Server.nextIndex`. */
  readonly uncompared?: readonly string[];
  /** The values of `--sequence`, such as `pay,ship`. */
  readonly sequence?: readonly string[];
  /** The time limit in seconds. */
  readonly maxTime?: number;
  /** The number of local processes. */
  readonly workers?: number;
  /** The URL of the job queue. It may contain a password, so it is never printed. */
  readonly queue?: string;
  readonly testOut?: string;
}

export interface RecordedProtocol extends LoadedProtocol {
  /** With `--queue`, what the code read while it loaded. */
  readonly inputs?: InputRecorder;
}

export type LoadedCode = RecordedProtocol | LoadedSystem;

type Failure = { readonly diagnostic: Diagnostic };
type Loaded = LoadedCode | Failure;

/** Loads the code, unless `--max-time` or a signal stops that first. */
export async function loadCode(wanted: string, request: CodeRequest, host: Host): Promise<Loaded | Stop> {
  if (request.json) host.reserveOutput?.();
  const load = async () => {
    const loaded = await (request.queue === undefined ? codeOf : recordedCodeOf)(wanted, request, host);
    return "diagnostic" in loaded
      ? loaded
      : (refusedTestOut(loaded, request, host) ?? withDeclarations(loaded, request));
  };
  if (!host.withDeadline) return load();
  const loaded = await host.withDeadline(load, (request.maxTime ?? Infinity) * 1000);
  return "value" in loaded ? loaded.value : { limit: loaded.ended, isForced: true };
}

/** Ends a command that could not begin its checks, or all of them. `checks` are those that it has made. */
export function concludeUnchecked(
  command: "lockstep" | "simulate",
  wanted: string,
  failure: NotCompared,
  request: ReportRequest,
  context: CommandContext,
  checks: readonly Checked[] = [],
): ExitCode {
  if ("limit" in failure) return concludeWhileLoading(command, wanted, failure, request, context);
  const isProblem = "problem" in failure;
  const errors = isProblem ? [{ rule: "protocol" as const, message: failure.problem }] : failure.diagnostics;
  context.printDiagnostics(errors);
  return conclude(request, context, { checks, errors, errorCode: isProblem ? exitCodes.usage : undefined });
}

/** Ends a command that was stopped before its first check. */
export function concludeWhileLoading(
  command: "lockstep" | "simulate" | "explore",
  wanted: string,
  stop: Stop,
  request: ReportRequest,
  context: CommandContext,
): ExitCode {
  const check = stoppedWhileLoading(`${command} ${wanted}`, wanted, stop);
  if (!request.json)
    context.verdicts.print(
      context,
      verdictSummary([check], { headline: `${wanted} is inconclusive: ${check.reason}` }),
    );
  return conclude(request, context, { checks: [check] });
}

const usage = (message: string, hint?: string): Failure => ({ diagnostic: { rule: "usage", message, hint } });

/** The known failures would be lost, since a check saves only the others. */
function refusedTestOut(code: LoadedCode, { testOut }: CodeRequest, host: Host): Failure | undefined {
  if (code.kind !== "system" || testOut === undefined) return undefined;
  const isListed = knownFailureFiles(code, host).some(({ path }) => path && resolve(path) === resolve(testOut));
  return isListed
    ? usage(`refusing to overwrite \`${testOut}\`, which \`knownFailures\` lists`, "choose another path, and list both")
    : undefined;
}

const namesIn = (texts: readonly string[]): readonly string[] =>
  texts.flatMap((text) => text.split(",")).map((one) => one.trim());

/** Adds what `--sequence` and `--uncompared` declare. */
function withDeclarations(code: LoadedCode, { sequence = [], uncompared = [] }: CodeRequest): Loaded {
  if (code.kind === "protocol") {
    const sequences = [...(code.protocol.sequences ?? []), ...sequence.map((text) => namesIn([text]))];
    return withUncompared(sequence.length === 0 ? code : withSettings(code, { sequences }), uncompared);
  }
  if (uncompared.length === 0) return code;
  const value = [...(code.system.uncompared ?? []), ...namesIn(uncompared)];
  return { ...code, system: Object.create(code.system, { uncompared: { value } }) };
}

/** Adds the variables of `--uncompared` to the code that implements their process. */
export function withUncompared(definition: LoadedProtocol, texts: readonly string[]): LoadedProtocol | Failure {
  if (texts.length === 0) return definition;
  const processes = { ...definition.protocol.processes };
  const kinds = Object.keys(processes);
  for (const name of namesIn(texts)) {
    const [, kind, variable] = /^(?:([^.]+)\.)?([^.]+)$/.exec(name) ?? [];
    if (variable === undefined)
      return usage(`invalid value \`${name}\` for \`--uncompared\`; expected VARIABLE or PROCESS.VARIABLE`);
    const owners = kinds.filter((one) => kind === undefined || [one, ...(processes[one]?.also ?? [])].includes(kind));
    const [owner] = owners;
    if (owner === undefined)
      return usage(`\`--uncompared ${name}\` names no process that has code`, `there is code for ${kinds.join(", ")}`);
    if (owners.length > 1)
      return usage(`\`--uncompared ${name}\` is ambiguous`, `name its process, as in \`${owner}.${variable}\``);
    const process = processes[owner]!;
    const uncompared = [process.uncompared ?? [], name].flat();
    processes[owner] = Object.assign(Object.create(Object.getPrototypeOf(process)), process, { uncompared });
  }
  return { ...definition, protocol: { ...definition.protocol, processes } };
}

async function recordedCodeOf(wanted: string, request: CodeRequest, host: Host): Promise<Loaded> {
  const inputs = new (await import("../../../host/code-inputs/input-recorder.ts")).InputRecorder();
  const loaded = await inputs.loading(() => codeOf(wanted, request, host));
  return "diagnostic" in loaded || loaded.kind === "system" ? loaded : { ...loaded, inputs };
}

async function codeOf(wanted: string, request: CodeRequest, host: Host): Promise<Loaded> {
  const programs: { [kind: string]: Processes[string] } = {};
  for (const text of request.run) {
    const [, kind, command = ""] = /^\s*([\p{L}_][\p{L}\p{N}_.]*)\s*=(.*)$/su.exec(text) ?? [];
    const program = programIn(".", command);
    if (kind === undefined || !program)
      return usage(
        `invalid value \`${text}\` for \`--run\`; expected PROCESS=COMMAND`,
        'for example, `--run Server="python3 server.py"`',
      );
    programs[kind] = program;
  }
  if (wanted.endsWith(".spec")) {
    if (host.kind(wanted) !== "file")
      return { diagnostic: { rule: "missing-file", message: `no such file: \`${wanted}\`` } };
    if (request.run.length === 0)
      return usage(
        `no code to check against \`${wanted}\``,
        'pass a protocol definition instead, or a program that implements a process: `--run Server="python3 server.py"`. ' +
          `For random walks of the model alone, run \`${host.command} ${shellQuote(wanted)} --simulate\``,
      );
    return {
      kind: "protocol",
      name: request.run.join(", "),
      file: wanted,
      model: request.model ?? wanted,
      protocol: { model: wanted, processes: programs },
    };
  }
  const found = await loadDefinition(host, wanted);
  if ("diagnostic" in found) return found;
  if (found.kind === "system") {
    host.containLeftovers?.();
    return { ...found, model: request.model ?? found.model };
  }
  const protocol: Protocol =
    request.run.length === 0
      ? found.protocol
      : { ...found.protocol, processes: withReplacedCode(found.protocol.processes, programs) };
  return { ...found, protocol, model: request.model ?? found.model };
}
