/** `check("lock.spec")`: what the command line does with a model, for programs and tests. */

import { positionAt } from "../base/source/index.ts";
import { checkJob, type JobRequest, type JobResult, limitOf, stopped } from "../checker/checker/index.ts";
import { account, fullNetworkHint, fullNetworkOf, verdictKind } from "../checker/counterexample/index.ts";
import {
  allHold,
  type Checked,
  type CheckItem,
  card,
  checkItems,
  checksOfResult,
  diagnosticText,
  expectationText,
  jsonDiagnostic,
  printableLines,
  verdictLine,
  within,
} from "../output/report/index.ts";
import { callerOf } from "./caller.ts";
import type { ModelOptions } from "./internal/jobs.ts";
import { jobOf, type Mistake, type ModelText, paint, refusal, width } from "./model-file.ts";
import { type ModelTrace, traceData } from "./state-data.ts";
import { worldUntil } from "./world.ts";

/** As on the command line, where `--max-states` is `maxStates`. */
export interface CheckOptions extends ModelOptions {
  /** These properties only; `deadlock` is one. */
  readonly only?: readonly string[];
  readonly maxStates?: number;
  /** The initial state has depth 1. */
  readonly maxDepth?: number;
  /** Seconds. */
  readonly maxTime?: number;
  /** Threads that search; all cores when absent. */
  readonly workers?: number;
  /** Whether states that differ only in the names of members are one; where it is sound and nothing is counted when absent. */
  readonly symmetry?: "off" | "auto";
  /** Stops the search: then the promise rejects with its reason. */
  readonly signal?: AbortSignal;
}

/** What became of one configuration of a model. The names are those of `check --json`. */
export interface CheckResult {
  readonly model: string;
  readonly config: string;
  /** `violated`: a property; `error`: the model itself does what it must not; `inconclusive`: a limit came first. */
  readonly verdict: "holds" | "violated" | "deadlock" | "error" | "assertion" | "inconclusive";
  /** The one that is violated. */
  readonly property?: string;
  readonly error?: Mistake;
  /** What ended the search before everything was explored: `states`, `depth`, `time`, `memory`, … */
  readonly limit?: string;
  /** The bounds for which the verdict holds: `Clients=2, crash ≤ 1`. */
  readonly within: string;
  readonly states: number;
  readonly transitions: number;
  readonly depth: number;
  readonly seconds: number;
  readonly properties: readonly {
    readonly name: string;
    readonly kind: string;
    readonly verdict: "holds" | "violated" | "unreached" | "unknown" | "skipped";
  }[];
  /** The scenarios of the model. */
  readonly runs: readonly { readonly name: string; readonly passed: boolean; readonly message?: string }[];
  /** What holds and says less than it seems to. */
  readonly warnings: readonly Mistake[];
  /** A shortest way to what is wrong. */
  readonly trace?: ModelTrace;
  /** Everything that was to be decided, with its verdict. */
  readonly checks: readonly CheckItem[];
  /** What is wrong, as the command line shows it. Empty exactly when the command line would exit with 0. */
  readonly card: string;
}

const names = "model config set only maxStates maxDepth maxTime workers symmetry signal".split(" ");

/**
 * Visits every state of a model, and says whether its properties hold. A violation is a result like others; mistakes in the
 * model reject, with the message of the command line and `diagnostics` as data.
 *
 * The model's file is looked for beside the file that calls this, then in the working folder.
 *
 *     const { verdict, card } = await check("lock.spec", { set: { Clients: 3 } });
 */
export async function check(model: string | URL | ModelText, options: CheckOptions = {}): Promise<CheckResult> {
  const caller = callerOf(check);
  const { signal, ...asked } = options;
  signal?.throwIfAborted();
  const job = jobOf(model, options, names, caller, { isSearched: true });
  try {
    const result = await checkJob(job, { ...standard, ...asked }, worldUntil(signal));
    signal?.throwIfAborted();
    return resultData(result);
  } catch (error) {
    signal?.throwIfAborted();
    const limit = limitOf(error);
    throw limit === undefined ? error : refusal(caller, [stopped(limit)]);
  }
}

const standard: JobRequest = {
  continue: false,
  engine: "compiled",
  exact: false,
  simulate: false,
  profile: false,
  coverage: false,
  compares: false,
};

function resultData(result: JobResult): CheckResult {
  const { job, verdict, machine, runs, warnings } = result;
  const { model, configuration } = job;
  const { findings, limit, statistics } = verdict;
  const [first] = findings;
  const checks = checksOfResult(result);
  const { states, transitions, depth, seconds } = statistics;
  const found = new Map(verdict.properties.map((one) => [one.name, one.verdict]));
  const failure = first?.kind === "error" ? first.failure : undefined;
  const network = failure && fullNetworkOf(failure, model);
  return {
    model: model.name,
    config: configuration.name,
    verdict: verdictKind(verdict),
    ...(first && "property" in first && first.property ? { property: first.property.name } : {}),
    ...(failure
      ? {
          error: {
            rule: failure.rule,
            message: failure.message,
            ...(network && { hint: fullNetworkHint(network) }),
            file: failure.span.source.path,
            ...positionAt(failure.span.source, failure.span.start),
          },
        }
      : {}),
    ...(limit === undefined ? {} : { limit }),
    within: within(model, statistics),
    states,
    transitions,
    depth,
    seconds,
    properties: [...model.properties, ...model.behaviours.properties].map(({ name, kind }) => ({
      name,
      kind,
      verdict: found.get(name) ?? "unknown",
    })),
    runs: runs.map(({ run, failure: failed }) => ({
      name: run.name,
      passed: failed === undefined,
      ...(failed ? { message: failed.message } : {}),
    })),
    warnings: warnings.map((warning) => jsonDiagnostic(warning) as unknown as Mistake),
    ...(first && "trace" in first && first.trace ? { trace: traceData(machine, first.trace) } : {}),
    checks: checkItems(checks),
    card: printableLines(cardOf(result, checks)),
  };
}

/** Empty only when everything is as it should be: tests may compare nothing else. */
function cardOf({ job, machine, verdict, runs, mismatch }: JobResult, checks: readonly Checked[]): string {
  const { findings } = verdict;
  const failed = runs.flatMap(({ failure }) => failure ?? []);
  if (allHold(checks)) return "";
  const missed = mismatch && expectationText(mismatch, verdict);
  return [
    ...findings.map((finding) =>
      card(account(finding, machine), { width, paint, trace: { full: false }, shortest: true, path: job.path }),
    ),
    ...failed.map((failure) => diagnosticText(failure, paint, width)),
    verdictLine(job.name, job.model, verdict, checks, paint, width),
    ...(missed ? [`  expected ${missed.expected}; found ${missed.found}`] : []),
  ].join("\n");
}
