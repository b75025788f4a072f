/** What a check asks for, with every value in its type. Made by `arguments.ts`, carried out by the other files. */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { JobRequest } from "../../../checker/checker/index.ts";
import type { Host } from "../../../node/host.ts";
import type { ReportRequest } from "../invocation/reports.ts";

export interface CheckRequest extends Omit<JobRequest, "compares" | "coverage">, ReportRequest {
  readonly paths: readonly string[];
  readonly model?: string;
  readonly config?: string;
  readonly scenario?: string;
  /** The texts behind `--set` and `--fault`, in order. */
  readonly set: readonly string[];
  readonly fault: readonly string[];
  /** Every configuration, and what the files expect of them. */
  readonly all: boolean;
  readonly only: readonly string[];
  /** The file for lcov, or empty for the terminal only. */
  readonly coverage?: string;
  readonly trace: TraceRequest;
  readonly traceOut?: string;
  readonly replay?: string;
  readonly asRun: boolean;
  readonly json: boolean;
  /** How the table of theories is written. */
  readonly format?: TableFormat;
  /** Folders in which the models of theories are looked for. */
  readonly models: readonly string[];
  readonly quiet: boolean;
  /** Warnings make it fail. */
  readonly strict: boolean;
}

export const jobRequest = (request: CheckRequest): JobRequest => ({
  ...request,
  coverage: request.coverage !== undefined,
  compares: request.all,
});

export const hidesProgress = ({ quiet, json }: CheckRequest, { errors }: Host): boolean =>
  quiet || (json && !errors.isTerminal);

export const tableFormats = ["text", "md", "html", "json"] as const;
type TableFormat = (typeof tableFormats)[number];

/** How much of a trace is shown: changes of every step, whole states, or steps N to M only. */
export interface TraceRequest {
  readonly full: boolean;
  readonly first?: number;
  readonly last?: number;
}

/** What the request mixes that does not go together. */
export function mixture(request: CheckRequest): Diagnostic | undefined {
  const given = (flags: Readonly<Record<string, unknown>>) =>
    Object.keys(flags).find((flag) => flags[flag] !== undefined && flags[flag] !== false);
  if (!request.simulate) {
    const flag = given({ "--walks": request.walks, "--depth": request.depth });
    if (flag === undefined) return undefined;
    return { rule: "usage", message: `\`${flag}\` is about random walks`, hint: `add \`--simulate\`, or leave it out` };
  }
  const flag = given({
    "--exact": request.exact,
    "--profile": request.profile,
    "--coverage": request.coverage,
    "--continue": request.continue,
    "--max-states": request.maxStates,
    "--max-depth": request.maxDepth,
    "--engine interpreter": request.engine === "interpreter",
  });
  if (flag === undefined) return undefined;
  const hint = flag.startsWith("--max") ? "`--walks` and `--depth` limit a simulation" : undefined;
  return { rule: "usage", message: `\`${flag}\` is about visiting every state, and \`--simulate\` does not`, hint };
}
