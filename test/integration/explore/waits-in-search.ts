/** Tells what a search makes of the call that a probe watches. */
import path from "node:path";
import { outcomeOf } from "../../unit/explore/outcomes.ts";

const watchers = path.join(import.meta.dirname, "wait-watchers.mjs");
/** The kinds of omission that name a wait. Any other must not excuse a missing step. */
const omittedWaits = ["importInStep"];

/** `file` exports `probes`. The result is `step` if another request can run during the call. */
export async function treatmentOf(file: string, name: string, argument: unknown, options = {}): Promise<string> {
  const outcome = await outcomeOf({
    nodes: {
      app: ({ load }) => load(watchers).serviceOf(load(file).probes[name], argument),
      runner: ({ app }) => app.run(),
      rival: ({ app }) => app.isPending(),
    },
    always: ({ rival }) => rival !== true,
    ...options,
  });
  if (outcome.verdict === "holds")
    return outcome.omissions?.some(({ kind }) => omittedWaits.includes(kind)) ? "named" : "no step";
  if (outcome.counterexample?.violation.kind === "always") return "step";
  return outcome.verdict === "error" ? "refused" : JSON.stringify(outcome.counterexample?.violation ?? outcome.reason);
}
