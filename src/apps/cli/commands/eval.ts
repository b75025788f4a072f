/** `eval`: prints the value of an expression in a state of a model, or reads expressions from standard input. */
import { createInterface } from "node:readline";
import type { Diagnostic } from "../../../base/source/index.ts";
import { assert } from "../../../base/support/index.ts";
import { valueFormatter } from "../../../checker/counterexample/index.ts";
import { limitOf, stoppedDiagnostic } from "../../../checker/driver/index.ts";
import { type Failure, readsPast } from "../../../checker/interpreter/index.ts";
import { type ExitCode, exitCodeOfLimit, exitCodes, worstExitCode } from "../../../output/report/index.ts";
import { lowerText, qualifiedValues, stateData, valueLine } from "../../../output/view/run/index.ts";
import { withinLimit } from "../../../runs/within-limit.ts";
import type { CommandContext } from "../invocation/context.ts";
import { exitCodeOfErrors } from "../invocation/error-codes.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { type LoadedStates, loadStates, type StateOptions } from "./eval-states.ts";

interface EvalOptions extends StateOptions {
  readonly step?: number;
  readonly maxTime?: number;
}

export const evalCommand: Subcommand = {
  declare(command, call) {
    command
      .description("Print the value of an expression in a model's initial state, or at a step of a saved trace")
      .argument("<file>", "the model")
      .argument("[expression]", "the expression (default: read one per line from stdin)")
      .action((file: string, expression: string | undefined, options: EvalOptions) =>
        call((context) => run(file, expression, options, context)),
      );
  },
};

const help = "enter an expression, `:state` for all variables, `:step N` to move in the trace, or `:quit`";

async function run(
  path: string,
  expression: string | undefined,
  options: EvalOptions,
  context: CommandContext,
): Promise<ExitCode> {
  const { host } = context;
  const { value: loaded, diagnostics } = withinLimit(host, options, () => loadStates(path, options, host));
  context.printDiagnostics(diagnostics);
  if (!loaded) return exitCodeOfErrors(diagnostics);
  if (!("machine" in loaded)) return reportFailure(loaded, context);
  context.warn(loaded.warnings ?? []);
  if ((loaded.initialStates ?? 1) > 1) host.errors.write(`using the first of ${loaded.initialStates} initial states\n`);
  const session = new Session(loaded, options, context);
  const moved = session.goTo(options.step ?? loaded.lastStep);
  if (moved !== exitCodes.holds) return moved;
  return expression === undefined ? readLines(session, context) : session.execute(expression);
}

/** In a terminal the user has seen each error, so only piped input sets the exit code. */
async function readLines(session: Session, { host, printLine }: CommandContext): Promise<ExitCode> {
  const isTerminal = process.stdin.isTTY === true && host.output.isTerminal;
  const reader = createInterface({ input: process.stdin, output: isTerminal ? process.stdout : undefined });
  let isInteractive = isTerminal;
  reader.on("SIGINT", () => reader.close());
  reader.on("close", () => {
    isInteractive = false;
  });
  const prompt = () => {
    if (!isInteractive) return;
    process.stdin.setRawMode(true);
    reader.setPrompt(`${session.step}> `);
    reader.prompt();
  };
  if (isTerminal) printLine(help);
  prompt();
  let code: ExitCode = exitCodes.holds;
  for await (const line of reader) {
    if (/^:(?:q|quit|exit)$/.test(line.trim())) break;
    // Outside raw mode, Ctrl-C is a signal, which can stop a long evaluation.
    if (isInteractive) process.stdin.setRawMode(false);
    const result = /^\s*(?:\/\/|$)/.test(line) ? exitCodes.holds : session.execute(line.trim());
    if (!isTerminal) code = worstExitCode([code, result]);
    if (!isTerminal && result === exitCodes.interrupted) break;
    prompt();
  }
  reader.close();
  process.stdin.destroy();
  return code;
}

class Session {
  step = 0;
  readonly #loaded: LoadedStates;
  readonly #options: EvalOptions;
  readonly #context: CommandContext;

  constructor(loaded: LoadedStates, options: EvalOptions, context: CommandContext) {
    this.#loaded = loaded;
    this.#options = options;
    this.#context = context;
  }

  goTo(step: number): ExitCode {
    const { states, lastStep, staleReason } = this.#loaded;
    const { trace } = this.#options;
    if (step > lastStep) {
      const hint =
        trace === undefined ? "pass a saved trace with `--trace FILE`" : `the trace has steps 0 to ${lastStep}`;
      return this.#refuse({ rule: "usage", message: `there is no step ${step}`, hint });
    }
    if (step >= states.length) {
      const hint = `save it again with \`--trace-out\`${states.length > 0 ? `, or choose a step up to ${states.length - 1}` : ""}`;
      return this.#refuse({ rule: "usage", message: `\`${trace}\` is stale: ${staleReason}`, hint }, exitCodes.missed);
    }
    this.step = step;
    return exitCodes.holds;
  }

  /** Runs a command, or evaluates an expression. */
  execute(line: string): ExitCode {
    if (line.startsWith(":")) return this.#command(line);
    try {
      return this.#evaluate(line);
    } catch (error) {
      const limit = limitOf(error);
      if (limit === undefined) throw error;
      return this.#refuse(stoppedDiagnostic(limit), exitCodeOfLimit(limit));
    }
  }

  #command(line: string): ExitCode {
    const { printLine } = this.#context;
    const step = /^:step\s+(\d+)$/.exec(line)?.[1];
    if (step !== undefined) return this.goTo(Number(step));
    if (line === ":help") printLine(help);
    else if (line === ":state") {
      const state = stateData(this.#loaded.states[this.step]!, this.#loaded.machine);
      for (const text of [...qualifiedValues(state).map(valueLine), ...state.inFlight]) printLine(text);
    } else return this.#refuse({ rule: "usage", message: `unknown command \`${line}\``, hint: help });
    return exitCodes.holds;
  }

  #evaluate(text: string): ExitCode {
    const { machine, states } = this.#loaded;
    const limited = <T>(work: () => T) => withinLimit(this.#context.host, this.#options, work);
    const lowered = limited(() => lowerText(text, machine));
    if ("error" in lowered) return this.#refuse(lowered.error, exitCodes.input);
    const { expr } = lowered;
    if (this.step === 0 && readsPast(expr)) {
      const hint = "choose a later state with `--trace FILE --step N`";
      return this.#refuse({ rule: "usage", message: "the initial state has no previous state", hint });
    }
    const [state, old] = [states[this.step]!, states[this.step - 1]];
    const value = limited(() => machine.value(expr, state, old));
    if (value === undefined) {
      const result = limited(() => machine.evaluate(expr, state, old));
      assert("failure" in result, "an expression without a value has a failure");
      return reportFailure(result.failure, this.#context);
    }
    this.#context.printLine(limited(() => valueFormatter(machine)(value, expr.type)));
    return exitCodes.holds;
  }

  #refuse(diagnostic: Diagnostic, code: ExitCode = exitCodes.usage): ExitCode {
    this.#context.printDiagnostics([diagnostic]);
    return code;
  }
}

function reportFailure({ rule, message, span }: Failure, context: CommandContext): ExitCode {
  // The expression itself is in no file.
  context.printDiagnostics([{ rule, message, span: span.source.path === "" ? undefined : span }]);
  return exitCodes.modelError;
}
