/**
 * `simulate PROTOCOL`: runs of somebody's code in virtual time, each with the faults of its seed, until one breaks a rule. The
 * exit code is the verdict's.
 */

import { failureTitle, type SimulatedRuns, simulatedRunsJson, simulatedRunsText } from "../../report/conform/index.ts";
import { allHold, type Checked, type Conclusion, count, createPaint, createProgressLine } from "../../report/index.ts";
import { type CampaignResult, runSeeds, type Simulator } from "../../simulation/index.ts";
import type { Diagnostic } from "../../source/index.ts";
import { saveText } from "../host/files.ts";
import { conclude, refuse } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { loadDefinition } from "../invocation/definition.ts";
import { type ExitCode, exitCodes } from "../invocation/exit.ts";
import { offerPictures, type PictureRequest, withPictures } from "../invocation/pictures.ts";
import { prepareRuns, type RunWishes } from "../invocation/protocol-runs.ts";
import { offerReports, type ReportRequest } from "../invocation/reports.ts";
import { shellWord } from "../invocation/shell-word.ts";
import { atLeast, collect, type Subcommand } from "../invocation/subcommand.ts";

interface SimulateRequest extends ReportRequest, PictureRequest, RunWishes {
  readonly seeds?: number;
  readonly seed?: number;
  /** Seconds. */
  readonly maxTime?: number;
  readonly traceOut?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

const usualSeeds = 100;

export const simulateCommand: Subcommand = {
  declare(command, call) {
    const offered = command
      .description("runs the nodes and clients of a protocol in virtual time, with faults, a seed for each run")
      .argument("<protocol>", "a folder whose `index.ts` or `index.js` defines it")
      .option("--seeds <n>", `how many runs (default: ${usualSeeds}, or as many as the time allows)`, atLeast(1, true))
      .option("--seed <n>", "the seed of the first run; without `--seeds` it is the only one", atLeast(0, true))
      .option("--max-time <seconds>", "stop after this time", atLeast(0, false))
      .option("--trace-out <file>", "save the trace of the only run, for `conform`")
      .option("--nodes <n>", "how many nodes, of the kind that the model numbers", atLeast(1, true))
      .option("-c, --config <name>", "in this configuration of the model")
      .option("-s, --set <parameter=value>", "give a parameter of the model another value (repeatable)", collect, [])
      .option("-f, --fault <fault.setting=value>", "give a fault another budget (repeatable)", collect, [])
      .option("--json", "print one JSON document instead of text")
      .option("-q, --quiet", "print violations and mistakes only");
    offerReports(offerPictures(offered)).action((protocol: string, request: SimulateRequest) =>
      call(withPictures(request, (context) => start(protocol, request, context))),
    );
  },
};

async function start(wanted: string, request: SimulateRequest, context: CommandContext): Promise<ExitCode> {
  const { host } = context;
  const misused = (message: string, hint?: string) =>
    refuse(request, context, [{ rule: "usage", message, ...(hint === undefined ? {} : { hint }) }], exitCodes.usage);
  const isOne = request.seed !== undefined && (request.seeds ?? 1) === 1;
  if (request.traceOut !== undefined && !isOne)
    return misused("`--trace-out` saves the trace of one run", "say which one: `--seed 1`");
  const definition = await loadDefinition(host, wanted);
  if ("diagnostic" in definition) return refuse(request, context, [definition.diagnostic], exitCodes.usage);
  const prepared = prepareRuns(definition, request, host);
  if ("diagnostics" in prepared) return refuse(request, context, prepared.diagnostics);
  const { simulator, model } = prepared;
  const { name, file } = definition;
  if (request.traceOut !== undefined && simulator.isPlayed)
    return misused(
      "there is no trace: the model plays some of the processes, and has followed the others already",
      "with a `workload`, clients are run as code is",
    );

  const began = host.now();
  const lines: string[] = [];
  const result = isOne
    ? await runOnly(
        simulator,
        request.seed ?? 0,
        request.traceOut === undefined ? undefined : (line) => lines.push(line),
      )
    : await runMany(simulator, name, request, context);
  const runs: SimulatedRuns = {
    ...{ code: name, file, model, from: request.seed ?? 1, result },
    missing: simulator.missing,
    isPlayed: simulator.isPlayed,
    seconds: (host.now() - began) / 1000,
    again: again(wanted, result.failure?.seed ?? 0, request, context),
  };
  const failed = request.traceOut === undefined ? undefined : saveText(`${lines.join("\n")}\n`, request.traceOut, host);
  if (failed) context.tell([failed]);
  return close(runs, failed ? [failed] : [], request, context);
}

async function runOnly(
  simulator: Simulator,
  seed: number,
  write: ((line: string) => void) | undefined,
): Promise<CampaignResult> {
  const { steps, operations, undecided, failure } = simulator.run(seed, write);
  return { runs: 1, steps, operations, undecided, ...(failure ? { failure: failure() } : {}) };
}

/** Runs with an eye on the clock and on interrupts. */
async function runMany(
  simulator: Simulator,
  title: string,
  { seed = 1, seeds, maxTime, json, quiet }: SimulateRequest,
  { host }: CommandContext,
): Promise<CampaignResult> {
  const line = createProgressLine(host.errors, title, () => host.now());
  const began = host.now();
  let isInterrupted = false;
  const forget = host.onInterrupt(() => {
    isInterrupted = true;
  });
  const isOver = () => maxTime !== undefined && host.now() - began >= maxTime * 1000;
  try {
    const result = await runSeeds(simulator, {
      from: seed,
      seeds: seeds ?? (maxTime === undefined ? usualSeeds : undefined),
      stop: () => (isInterrupted ? interrupted : isOver() ? "the limit on time was reached" : undefined),
      breathe: async (runs) => {
        if (!json && !quiet) line.show(`${count(runs)} runs`);
        await host.breathe();
      },
    });
    // As many runs as the time allows were all that was asked for.
    if (seeds !== undefined || result.stopped === interrupted || result.runs === 0) return result;
    const { stopped: _time, ...complete } = result;
    return complete;
  } finally {
    forget();
    line.clear();
  }
}

const interrupted = "interrupted";

function close(
  runs: SimulatedRuns,
  errors: readonly Diagnostic[],
  request: SimulateRequest,
  context: CommandContext,
): ExitCode {
  const { paint, width, print } = context;
  context.listener?.({ kind: "runs", runs });
  const checks = [checked(runs)];
  if (!request.json && (!request.quiet || !allHold(checks))) print(simulatedRunsText(runs, paint, width));
  const json = (conclusion: Conclusion) => simulatedRunsJson(runs, [], conclusion);
  return conclude(request, context, { checks, errors, errorCode: exitCodes.usage, json });
}

function checked(runs: SimulatedRuns): Checked {
  const { code, file, seconds, result } = runs;
  const details = () => simulatedRunsText(runs, createPaint(false), 100);
  const about = { suite: `simulate ${code}`, name: "keeps its rules in simulated runs", file, seconds, details };
  const { failure, stopped } = result;
  if (failure) {
    const exit = failure.violation.kind === "goal" ? exitCodes.liveness : exitCodes.safety;
    return { ...about, verdict: "violated", rule: "broken-rule", reason: failureTitle(failure), exit };
  }
  if (stopped === undefined) return { ...about, verdict: "holds" };
  return { ...about, verdict: "undecided", reason: stopped, cause: stopped === interrupted ? "interrupt" : undefined };
}

function again(wanted: string, seed: number, request: SimulateRequest, { host }: CommandContext): string {
  const option = (flag: string, value: string | number | undefined) =>
    value === undefined ? [] : [flag, shellWord(String(value))];
  return [
    `npx ${host.command}`,
    "simulate",
    shellWord(wanted),
    ...option("--seed", seed),
    ...option("--nodes", request.nodes),
    ...option("--config", request.config),
    ...request.set.flatMap((text) => option("--set", text)),
    ...request.fault.flatMap((text) => option("--fault", text)),
  ].join(" ");
}
