/** The warnings about timers that no simulated run, or no trace of a run, can wait for. */
import type { ProtocolWarning } from "../compare/index.ts";

export const longTimerWarning = (type: string): ProtocolWarning => ({
  rule: "incomplete-simulation",
  call: `timer ${type}`,
  message: `the timer \`${type}\` is too long to expire in a run`,
  hint: "give it a shorter duration in the definition that you simulate, for example through `waits`",
});

export const untracedTimerWarning = (type: string): ProtocolWarning => ({
  ...longTimerWarning(type),
  message: `the timer \`${type}\` is too long to expire in the part of a run that is validated`,
});
