/** Creates the supervisors of `compare`, `simulate` and `explore`, which run the user's code. */

import { Supervisor, type TimeLimit } from "../base/support/index.ts";
import type { CheckerEnvironment, CheckerSupervisor } from "../checker/driver/index.ts";
import { restoreGlobals } from "../conformance/compare/index.ts";
import type { Host } from "../host/host.ts";
import { createProgressLine } from "../output/report/index.ts";

/** Restores the intercepted globals after cancelling the code. The caller must call `end`. */
export function codeSupervisor(environment: CheckerEnvironment, limit?: TimeLimit): CheckerSupervisor {
  const cancellable: CheckerEnvironment["cancellable"] = (work, milliseconds) => {
    const done = environment.cancellable(work, milliseconds);
    if ("ended" in done) restoreGlobals();
    return done;
  };
  const watch = new Supervisor({ ...environment, cancellable }, limit);
  watch.enter("");
  return watch;
}

/** For a command that began at `started` on the host's clock. It shows progress unless `--json` or `--quiet` is given. */
export function commandSupervisor(
  host: Host,
  title: string,
  { maxTime, json, quiet }: TimeLimit & { readonly json?: boolean; readonly quiet?: boolean },
  started: number,
): CheckerSupervisor {
  const showProgress = (part: string) =>
    createProgressLine(host.errors, part ? `${title}, ${part}` : title, () => host.now());
  return codeSupervisor(json || quiet ? host : { ...host, showProgress }, { maxTime, started });
}

/** For the model checker as a part of `compare`. It sees the memory limit as an interrupt. */
export const modelSupervisor = (watch: CheckerSupervisor): CheckerSupervisor =>
  watch.part("searching the model", { stopsIf: () => watch.memory?.exceeded() !== undefined });
