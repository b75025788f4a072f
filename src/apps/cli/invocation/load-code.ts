/** Loads the code that `compare` and `simulate` check: a protocol definition, programs given with `--run`, or both. */

import { optionErrors, shellQuote } from "../../../base/options/index.ts";
import type { Stop } from "../../../base/row-search/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { withReplacedCode } from "../../../conformance/compare/index.ts";
import { type Processes, type Protocol, realSystemOf } from "../../../conformance/protocol/definition/index.ts";
import type { InputRecorder } from "../../../host/code-inputs/input-recorder.ts";
import type { Host } from "../../../host/host.ts";
import { programIn } from "../../../host/program.ts";
import { stoppedWhileLoading } from "../../../output/report/conformance/index.ts";
import type { ExitCode } from "../../../output/report/index.ts";
import { printable, verdictMark } from "../../../output/report/index.ts";
import { type Definition, loadDefinition } from "../../../runs/definition.ts";
import { isStrict } from "../../../runs/strictness.ts";
import { conclude } from "./conclude.ts";
import type { CommandContext } from "./context.ts";
import type { ReportRequest } from "./reports.ts";

export interface CodeRequest {
  readonly model?: string;
  readonly strict?: boolean;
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
}

export interface LoadedCode extends Definition {
  /** With `--queue`, what the code read while it loaded. */
  readonly inputs?: InputRecorder;
}

type Loaded = LoadedCode | { readonly diagnostic: Diagnostic };

/** Loads the code, unless `--max-time` or a signal stops that first. */
export async function loadCode(wanted: string, request: CodeRequest, host: Host): Promise<Loaded | Stop> {
  const sequences = (request.sequence ?? []).map((text) => text.split(",").map((item) => item.trim()));
  if (request.json) host.reserveOutput?.();
  const load = async () => {
    const loaded = await (request.queue === undefined ? codeOf : recordedCodeOf)(wanted, request, host);
    return "diagnostic" in loaded ? loaded : withUncompared(withSequences(loaded, sequences), request.uncompared ?? []);
  };
  if (!host.withDeadline) return load();
  const loaded = await host.withDeadline(load, (request.maxTime ?? Infinity) * 1000);
  return "value" in loaded ? loaded.value : { limit: loaded.ended, isForced: true };
}

/**
 * Whether `--strict` or the definition makes the check strict. For a bundled protocol, the answer changes with the first
 * warning about the command line or the model's text, since that shows an adaptation.
 */
export function isStrictCommand(
  { protocol, model }: Definition,
  request: CodeRequest,
  context: CommandContext,
): boolean {
  const warnings = context.warnings.all.filter(({ listedIn }) => !listedIn);
  return request.strict || isStrict(protocol, model, { ...request, warnings }, context.host);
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
    context.print(`${verdictMark([check], context.paint)} ${printable(wanted)} is inconclusive\n  ${check.reason}`);
  return conclude(request, context, { checks: [check] });
}

const usage = (message: string, hint?: string): Loaded => ({ diagnostic: { rule: "usage", message, hint } });

function withSequences(code: LoadedCode, added: NonNullable<Protocol["sequences"]>): LoadedCode {
  const { protocol } = code;
  if (added.length === 0) return code;
  return { ...code, protocol: { ...protocol, sequences: [...(protocol.sequences ?? []), ...added] } };
}

/** Adds the variables of `--uncompared` to the code that implements their process. */
export function withUncompared(definition: Definition, texts: readonly string[]): Loaded {
  if (texts.length === 0) return definition;
  const names = texts.flatMap((text) => text.split(",")).map((one) => one.trim());
  const system = realSystemOf(definition.protocol);
  if (system) {
    const uncompared = [...(system.uncompared ?? []), ...names];
    const protocol = { ...definition.protocol, system: Object.create(system, { uncompared: { value: uncompared } }) };
    return { ...definition, protocol };
  }
  const processes = { ...definition.protocol.processes };
  const kinds = Object.keys(processes);
  for (const name of names) {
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
  return "diagnostic" in loaded ? loaded : { ...loaded, inputs };
}

const notForSystems = [
  { option: "run", flag: "--run", hint: "start the program in `start`" },
  { option: "queue", flag: "--queue", hint: "the system runs on this machine, one instance at a time" },
  { option: "coverage", flag: "--coverage", hint: "run the check under the coverage tool of the system's language" },
  { option: "nodes", flag: "--nodes", hint: "use `--set`" },
  { option: "traceOut", flag: "--trace-out", hint: "use `--test-out`" },
];

/** Warns of the options that have no effect on this kind of definition. */
export const ignoredFor = (
  command: "compare" | "simulate",
  { protocol }: Definition,
  request: object,
): readonly Diagnostic[] =>
  optionErrors(command, request, {
    input: realSystemOf(protocol) ? "on a definition with `system`" : "without `system`",
  });

async function codeOf(wanted: string, request: CodeRequest, host: Host): Promise<Loaded> {
  const programs: { [kind: string]: Processes[string] } = {};
  for (const text of request.run) {
    const [, kind, command = ""] = /^\s*([\p{L}_][\p{L}\p{N}_]*)\s*=(.*)$/su.exec(text) ?? [];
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
      name: request.run.join(", "),
      file: wanted,
      model: request.model ?? wanted,
      protocol: { model: wanted, processes: programs },
    };
  }
  const found = await loadDefinition(host, wanted);
  if ("diagnostic" in found) return found;
  if (realSystemOf(found.protocol)) {
    host.containLeftovers?.();
    const given = Object.entries(request).flatMap(([name, value]) => ([value ?? []].flat().length > 0 ? name : []));
    const refused = notForSystems.find(({ option }) => given.includes(option));
    if (refused) return usage(`\`${refused.flag}\` cannot be used on a definition with \`system\``, refused.hint);
  }
  const protocol: Protocol =
    request.run.length === 0
      ? found.protocol
      : { ...found.protocol, processes: withReplacedCode(found.protocol.processes, programs) };
  return { ...found, protocol, model: request.model ?? found.model };
}
