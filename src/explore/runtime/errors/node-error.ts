/** The error for code that cannot be explored. It is not a counterexample: it says nothing about whether the code is right. */
import type { CallSite } from "../../../instrumentation/interception/index.ts";

export type NodeErrorReason = "io" | "nondeterminism" | "endless" | "value" | "merge" | "usage" | "restart";

export class NodeError extends Error {
  override readonly name = "NodeError";
  readonly reason: NodeErrorReason;
  readonly site: CallSite | undefined;
  /** Set if it refuses a write to a connection that was opened outside the search. */
  isOutsideSocket?: boolean;
  /** The message without its advice, which may suit only `explore`. */
  readonly finding: string;

  constructor(reason: NodeErrorReason, finding: string, site?: CallSite, advice?: string) {
    super(advice === undefined ? finding : `${finding} ${advice}`);
    this.finding = finding;
    this.reason = reason;
    this.site = site;
  }
}

/**
 * Ends the current attempt of a search, because something has been learned that invalidates its tables, or must be done
 * outside a step. The next attempt starts when `prepare` has finished.
 */
export class Restart extends NodeError {
  readonly prepare: () => unknown;

  constructor(prepare: () => unknown = () => {}) {
    super("restart", "the search must start again");
    this.prepare = prepare;
  }
}

/** Returns ` at file:line`, or nothing if the site is unknown. */
export const atSite = (site: CallSite | undefined): string =>
  site?.file === undefined ? "" : ` at ${site.file}${site.line === undefined ? "" : `:${site.line}`}`;
