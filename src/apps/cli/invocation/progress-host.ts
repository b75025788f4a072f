/** Adapts the host for the checker by adding a progress line on the terminal. */
import type { CheckerEnvironment } from "../../../checker/driver/index.ts";
import type { Host } from "../../../host/host.ts";
import { createProgressLine } from "../../../output/report/index.ts";

/** `title` names what is being checked. With `quiet`, no progress is shown. */
export function withProgressLine(host: Host, title: string, quiet: boolean): CheckerEnvironment {
  if (quiet) return host;
  const showProgress = (phase: string) => createProgressLine(host.errors, `${title}, ${phase}`, () => host.now());
  return { ...host, showProgress };
}
