/** Keeps the `check lockstep` command lines of release 0f38c42 working. */

import { type Command, Option } from "commander";
import type { Definition } from "../../../api/internal/definition.ts";
import { jobsOf } from "../../../api/internal/jobs.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import type { LegacyOptions } from "../../../conformance/compare/index.ts";
import type { Files } from "../../../host/files.ts";
import { configOf } from "../../../host/model-path.ts";
import { atLeast } from "../invocation/subcommand.ts";

export const addLegacyOptions = (command: Command): Command =>
  command
    .addOption(new Option("--left-out", "deprecated: count the model steps that the code never takes"))
    .addOption(
      new Option(
        "--progress <n>",
        "deprecated: check the goal from every n-th product state only; 0 disables the check",
      ).argParser(atLeast(0, true)),
    );

export function legacyWarnings({ leftOut, progress }: LegacyOptions): readonly Diagnostic[] {
  const warning = (option: string, hint: string): Diagnostic => ({
    rule: "usage",
    message: `\`${option}\` is deprecated`,
    hint,
  });
  return [
    ...(leftOut ? [warning("--left-out", "every run lists the actions that the code never takes")] : []),
    ...(progress === undefined
      ? []
      : [
          warning(
            "--progress",
            "without it, the goal is checked from every product state; `--max-pairs` limits their number",
          ),
        ]),
  ];
}

/** Returns the deprecated options as arguments for an `again` line. */
export const legacyArguments = ({ leftOut, progress }: LegacyOptions): readonly string[] => [
  ...(leftOut ? ["--left-out"] : []),
  ...(progress === undefined ? [] : ["--progress", String(progress)]),
];

/**
 * With `--model` and no `--config`, the release used the model's default configuration, which may differ from the
 * definition's.
 */
export function withLegacyConfig<Request extends { readonly model?: string; readonly config?: string }>(
  request: Request,
  { model, protocol }: Definition,
  files: Files,
): Request {
  const config = configOf(protocol);
  if (request.model === undefined || request.config !== undefined || config === undefined) return request;
  if ("jobs" in jobsOf(model, { config }, files)) return request;
  const usual = jobsOf(model, {}, files);
  return "jobs" in usual ? { ...request, config: usual.jobs[0].configuration.name } : request;
}
