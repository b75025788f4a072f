/** Of what a log tells whenever it happens: which faults (all, none, or those that its header names), which variables. */
import { type HeaderLine, variablesTold } from "../../../base/log/index.ts";
import type { Survey } from "./survey.ts";

/** Variables that events of some node mention whenever they change. */
export const allVariablesTold = (header: HeaderLine): ReadonlySet<string> =>
  new Set(header.nodes.flatMap((node) => variablesTold(header, node)));

/**
 * Faults that are named are told by the nodes that they befall. Where lines of a node are missing, its faults may be too;
 * who says that all are told knows of them by other means.
 */
export function isAlwaysTold(kind: string, { header, nodes }: Pick<Survey, "header" | "nodes">): boolean {
  const { faults } = header.logged;
  if (typeof faults === "boolean") return faults;
  return faults.some((told) => told === kind) && [...nodes.values()].every(({ openGap }) => !openGap);
}

/** Whether such a fault of a node can be missing only where lines of that node are: inside of a gap without an end. */
export const isToldOutsideGaps = (kind: string, { header }: Pick<Survey, "header">): boolean =>
  (kind === "crash" || kind === "restart") &&
  typeof header.logged.faults !== "boolean" &&
  header.logged.faults.includes(kind);
