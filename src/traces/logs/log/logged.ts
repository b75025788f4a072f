/** Determines which faults (all, none, or those that the header lists) and which variables a log records completely. */
import { type HeaderLine, loggedVariablesOf } from "../../../base/log/index.ts";
import type { Survey } from "./survey.ts";

/** Returns the variables that at least one node logs whenever they change. */
export const allLoggedVariables = (header: HeaderLine): ReadonlySet<string> =>
  new Set(header.nodes.flatMap((node) => loggedVariablesOf(header, node)));

/**
 * Whether every fault of this kind is logged. Faults listed by name are logged by the affected node, so they may be
 * missing if a node has an open-ended gap. `faults: true` asserts that they are all known by other means.
 */
export function isAlwaysLogged(kind: string, { header, nodes }: Pick<Survey, "header" | "nodes">): boolean {
  const { faults } = header.logged;
  if (typeof faults === "boolean") return faults;
  return faults.some((logged) => logged === kind) && [...nodes.values()].every(({ openGap }) => !openGap);
}

/** Whether a node fault of this kind can be missing only inside an open-ended gap of that node. */
export const isLoggedOutsideGaps = (kind: string, { header }: Pick<Survey, "header">): boolean =>
  (kind === "crash" || kind === "restart") &&
  typeof header.logged.faults !== "boolean" &&
  header.logged.faults.includes(kind);

/**
 * Whether the log shows the effects of every connection reset, because it records each received message. No log has a
 * line for the reset itself.
 */
export const observesResets = ({ header }: Pick<Survey, "header">): boolean => header.logged.msg;
