/** The plan of `check --replay`: opens a saved trace, finds its model, and judges its steps as those of a scenario. */

import { dirname, isAbsolute, join } from "node:path";
import { shellQuote } from "../base/options/index.ts";
import type { Diagnostic } from "../base/source/index.ts";
import { readDocument } from "../checker/counterexample/index.ts";
import { limitOf, type ReplayedJob, replayJob } from "../checker/driver/index.ts";
import { createLibrary, readSource } from "../host/files.ts";
import type { Host } from "../host/host.ts";
import { keptPath } from "../language/ir/index.ts";
import { type Checked, checksOfReplay } from "../output/report/index.ts";
import { withinLimit } from "./within-limit.ts";

interface ReplayOptions {
  /** Empty, or the path of a model that has moved. */
  readonly paths: readonly string[];
  readonly model?: readonly string[];
  readonly config?: readonly string[];
  readonly set: readonly string[];
  readonly fault: readonly string[];
  readonly maxTime?: number;
}

export interface ReplayRun {
  readonly replayed: ReplayedJob;
  /** The path of the model. */
  readonly path: string;
  readonly checks: readonly Checked[];
  /** The parameters whose values differ from the saved ones, if the user has given other settings. */
  readonly changed: readonly { readonly name: string; readonly saved: string; readonly now: string }[];
}

type NotReplayed =
  /** `isInModel` is set for errors in the model or its settings. The others are in the trace or the command line. */
  | { readonly diagnostics: readonly Diagnostic[]; readonly isInModel?: true }
  | { readonly limit: NonNullable<ReturnType<typeof limitOf>> };

export function runReplay(file: string, options: ReplayOptions, host: Host): ReplayRun | NotReplayed {
  const refuse = (diagnostic: Diagnostic): NotReplayed => ({ diagnostics: [diagnostic] });
  const read = readSource(host, file);
  if ("diagnostic" in read) return refuse(read.diagnostic);
  const opened = readDocument(read.source.text);
  if ("failure" in opened)
    return refuse({ rule: "unreadable-file", message: `cannot replay \`${file}\`: ${opened.failure}` });
  if (options.paths.length > 1) {
    const hint = "the only other argument allowed is the path of the model, if it has moved";
    return refuse({ rule: "usage", message: "too many paths for `--replay`", hint });
  }
  const { source } = opened.origin;
  const path = keptPath(options.paths[0] ?? (isAbsolute(source) ? source : join(dirname(file), source)), host.kind);
  if (host.kind(path) !== "file") {
    const message = `cannot replay \`${file}\`: its model \`${path}\` does not exist`;
    const hint = `pass the model's new path: \`--replay ${shellQuote(file)} models/that.spec\``;
    return refuse({ rule: "missing-file", message, hint });
  }
  const repeated = (["config", "model"] as const).find((name) => (options[name]?.length ?? 0) > 1);
  if (repeated) return refuse({ rule: "usage", message: `\`--replay\` takes only one \`--${repeated}\`` });
  const given = { model: options.model?.[0], config: options.config?.[0], set: options.set, fault: options.fault };

  const started = host.now();
  try {
    const { value: replayed, diagnostics } = withinLimit(host, options, () =>
      replayJob(opened, path, createLibrary(host), given),
    );
    if (!replayed) return { diagnostics, isInModel: true };
    const [check, ...omitted] = checksOfReplay(file, replayed);
    const checks = [{ ...check, seconds: (host.now() - started) / 1000 }, ...omitted];
    return { replayed, path, checks, changed: replayed.isOverridden ? changedParameters(replayed) : [] };
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    return { limit };
  }
}

const changedParameters = ({ origin, job }: ReplayedJob): ReplayRun["changed"] =>
  job.model.parameters.flatMap(({ name, shown: now }) => {
    const saved = origin.parameters[name];
    return typeof saved === "string" && saved !== now ? { name, saved, now } : [];
  });
