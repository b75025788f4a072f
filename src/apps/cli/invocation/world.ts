/** The host as the checker sees it: what is being done is shown in one line of the terminal. */
import type { World } from "../../../checker/checker/index.ts";
import type { Host } from "../../../node/host.ts";
import { createProgressLine } from "../../../output/report/index.ts";

/** `title`: of what is checked; nothing is shown when it is to be `quiet`. */
export function worldOf(host: Host, title: string, quiet: boolean): World {
  if (quiet) return host;
  const showProgress = (phase: string) => createProgressLine(host.errors, `${title}, ${phase}`, () => host.now());
  return { ...host, showProgress };
}
