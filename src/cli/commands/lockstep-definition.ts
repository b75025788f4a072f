/** `check lockstep` for everything that is a definition: the user's folders, programs in any language, and protocols of the package. */

import { dirname } from "node:path";
import type { Processes, Protocol } from "../../lockstep/index.ts";
import { type ComparisonResult, comparisonJson, comparisonText } from "../../report/conform/index.ts";
import { type Checked, count, createPaint, createProgressLine } from "../../report/index.ts";
import type { Diagnostic } from "../../source/index.ts";
import { saveText } from "../host/files.ts";
import { programIn } from "../host/program.ts";
import { compareFile } from "../invocation/comparison.ts";
import { conclude, refuse } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { type Definition, loadDefinition } from "../invocation/definition.ts";
import { type ExitCode, exitCodes } from "../invocation/exit.ts";
import { again, type LockstepRequest } from "./lockstep-request.ts";
import { testText } from "./lockstep-test.ts";

export async function compareDefinition(
  wanted: string,
  request: LockstepRequest,
  context: CommandContext,
): Promise<ExitCode> {
  const { host, print, paint, width } = context;
  const found = await definitionOf(wanted, request, context);
  if ("diagnostic" in found) return refuse(request, context, [found.diagnostic], exitCodes.usage);
  const { name, protocol, model } = found;
  const started = host.now();
  const watch = createWatch(name, request, context);
  const question = {
    name,
    protocol: request.maxPairs === undefined ? protocol : { ...protocol, pairs: request.maxPairs },
    path: model,
    choice: {
      ...(request.config === undefined ? {} : { config: request.config }),
      settings: request.set,
      faults: request.fault,
    },
    files: host,
    goesOn: watch.goesOn,
  };
  const compared = await compareFile(question).finally(watch.end);
  if ("problem" in compared)
    return refuse(request, context, [{ rule: "protocol", message: compared.problem }], exitCodes.usage);
  if ("diagnostics" in compared) return refuse(request, context, compared.diagnostics);
  const result: ComparisonResult = {
    ...compared.result,
    ...(compared.isComplete || compared.result.account ? {} : { limit: watch.limit() }),
    seconds: (host.now() - started) / 1000,
    again: again(wanted, request, context),
  };
  context.listener?.({
    ...compared,
    kind: "code",
    result,
    question,
    file: request.run.length === 0 ? found.file : undefined,
  });
  if (!request.json && (!request.quiet || result.kind !== "holds")) print(comparisonText(result, paint, width));
  return conclude(request, context, {
    checks: [checked(result, watch.isInterrupted())],
    errors: result.account ? saveTest({ wanted, definition: found, result, way: compared.way }, request, context) : [],
    errorCode: exitCodes.usage,
    json: (conclusion) => comparisonJson(result, [], conclusion),
  });
}

/** Returns the error, if the test could not be saved. */
function saveTest(
  { way, ...found }: Omit<Parameters<typeof testText>[1], "way"> & { readonly way?: readonly string[] | undefined },
  request: LockstepRequest,
  { host, tell, print, paint }: CommandContext,
): readonly Diagnostic[] {
  const { testOut, json, quiet } = request;
  if (testOut === undefined) return [];
  const failure: Diagnostic | undefined = way
    ? saveText(testText(testOut, { ...found, way }, request, host), testOut, host)
    : { rule: "usage", message: "there is no test of this: it shows only when many calls are compared" };
  if (failure) {
    tell([failure]);
    return [failure];
  }
  if (!json && !quiet) print(`  ${paint.faint(`test saved in ${testOut}`)}`);
  return [];
}

/** What is to be compared: a definition, or a model with programs. */
async function definitionOf(
  wanted: string,
  request: LockstepRequest,
  { host }: CommandContext,
): Promise<Definition | { readonly diagnostic: Diagnostic }> {
  const usage = (message: string, hint?: string) => ({ diagnostic: { rule: "usage", message, hint } as const });
  if (request.run.length > 0 && request.testOut !== undefined && dirname(request.testOut) !== ".")
    return usage(
      "a test runs programs in its own folder, and this one runs them here",
      "save it here: `--test-out again.test.mjs`",
    );
  const programs: { [kind: string]: Processes[string] } = {};
  for (const text of request.run) {
    const [, kind, command = ""] = /^\s*([\p{L}_][\p{L}\p{N}_]*)\s*=(.*)$/su.exec(text) ?? [];
    const program = programIn(".", command);
    if (kind === undefined || !program)
      return usage(
        `\`--run ${text}\` names no process and its program`,
        'write for example `--run Server="python3 server.py"`',
      );
    programs[kind] = program;
  }
  if (wanted.endsWith(".spec")) {
    if (host.kind(wanted) !== "file")
      return { diagnostic: { rule: "missing-file", message: `there is no file \`${wanted}\`` } };
    if (request.run.length === 0)
      return usage(
        `there is no code to hold against \`${wanted}\``,
        'name a program that plays a process: `--run Server="python3 server.py"`',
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
  const protocol: Protocol = { ...found.protocol, processes: { ...found.protocol.processes, ...programs } };
  return { ...found, protocol, model: request.model ?? found.model };
}

/** An eye on the clock and on interrupts, and a line that says how far it is. */
function createWatch(title: string, request: LockstepRequest, { host }: CommandContext) {
  const line = createProgressLine(host.errors, title, () => host.now());
  const began = host.now();
  let ended: "interrupted" | "time" | undefined;
  const forget = host.onInterrupt(() => {
    ended = "interrupted";
  });
  return {
    async goesOn({ pairs, steps }: { readonly pairs: number; readonly steps: number }): Promise<boolean> {
      if (!request.quiet && !request.json) line.show(`${count(pairs)} pairs, ${count(steps)} steps`);
      await host.breathe();
      if (request.maxTime !== undefined && host.now() - began >= request.maxTime * 1000) ended ??= "time";
      return ended === undefined;
    },
    end(): void {
      forget();
      line.clear();
    },
    limit: (): string => (ended === undefined ? "there are more pairs than `--max-pairs` allows" : limits[ended]),
    isInterrupted: (): boolean => ended === "interrupted",
  };
}

const limits = { time: "the limit on time was reached", interrupted: "interrupted" } as const;

const rulesOf = {
  model: "rejected-code",
  call: "rejected-code",
  contract: "neglected-duty",
  goal: "standstill",
} as const;

function checked(result: ComparisonResult, isInterrupted: boolean): Checked {
  const { code, name, file, kind, seconds, account, limit = "" } = result;
  const details = () => comparisonText(result, createPaint(false), 100);
  const about = { suite: `lockstep ${code}`, name: `does only what ${name} can`, file, seconds, details };
  if (account) return { ...about, verdict: "violated", rule: rulesOf[account.kind], reason: account.title };
  if (kind === "holds" && !isInterrupted) return { ...about, verdict: "holds" };
  return { ...about, verdict: "undecided", reason: limit, cause: isInterrupted ? "interrupt" : undefined };
}
