/** Keeps the `check lockstep` command lines of release 0f38c42 working. */

import type { Definition } from "../../../api/internal/definition.ts";
import { jobsOf } from "../../../api/internal/jobs.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import type { LegacyOptions } from "../../../conformance/compare/index.ts";
import type { Files } from "../../../host/files.ts";
import { configOf } from "../../../host/model-path.ts";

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
            "without it, the goal is checked from every product state; `--max-states` limits their number",
          ),
        ]),
  ];
}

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
