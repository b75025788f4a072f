/** Determines which faults (all, none, or those that the header lists) and which variables a log records completely. */
import { type HeaderLine, loggedFaultsOfNode, loggedVariablesOf } from "../../../base/log/index.ts";
import type { Survey } from "./survey.ts";

/** Returns the variables that at least one node logs whenever they change. */
export const allLoggedVariables = (header: HeaderLine): ReadonlySet<string> =>
  new Set(header.nodes.flatMap((node) => loggedVariablesOf(header, node)));

/** Where a node's lines show every fault of one kind. */
export type FaultCoverage = "everywhere" | "outsideGaps" | "nowhere";

/** The kinds of fault that affect one node, and may be assumed. All others belong to the network. */
export const nodeFaults: readonly string[] = ["crash", "restart"];

/**
 * Faults listed by name are logged by the node, so they may be missing in an open-ended gap. `faults: true` asserts that
 * they are all known by other means.
 */
export function faultCoverageOf(kind: string, header: HeaderLine, node: string): FaultCoverage {
  const faults = loggedFaultsOfNode(header, node);
  if (typeof faults === "boolean") return faults ? "everywhere" : "nowhere";
  return faults.some((logged) => logged === kind) ? "outsideGaps" : "nowhere";
}

/**
 * Whether every fault of this kind is logged. Each node speaks for its own faults, and any node for the network: if `a`
 * lists `["crash", "loss"]` and `b` nothing, every loss is logged, but a crash of `b` may be missing.
 */
export function isAlwaysLogged(kind: string, { header, nodes }: Pick<Survey, "header" | "nodes">): boolean {
  if (typeof header.logged.faults === "boolean") return header.logged.faults;
  const all = header.nodes.map((node) => {
    const coverage = faultCoverageOf(kind, header, node);
    return { coverage, isComplete: coverage === "everywhere" || (coverage !== "nowhere" && !nodes.get(node)?.openGap) };
  });
  if (nodeFaults.includes(kind)) return all.every(({ isComplete }) => isComplete);
  const claims = all.filter(({ coverage }) => coverage !== "nowhere");
  return (
    claims.some(({ coverage }) => coverage === "everywhere") ||
    (claims.length > 0 && claims.every(({ isComplete }) => isComplete))
  );
}

/**
 * Whether the log shows the effects of every connection reset, because it records each received message. No log has a
 * line for the reset itself.
 */
export const observesResets = ({ header }: Pick<Survey, "header">): boolean => header.logged.msg;
