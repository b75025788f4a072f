/** The error for code that cannot be explored. It is not a counterexample: it says nothing about whether the code is right. */
import type { CallSite } from "../../../lockstep/index.ts";

export type NodeErrorReason = "io" | "nondeterminism" | "endless" | "value" | "merge" | "usage";

export class NodeError extends Error {
  override readonly name = "NodeError";
  readonly reason: NodeErrorReason;
  readonly site: CallSite | undefined;

  constructor(reason: NodeErrorReason, message: string, site?: CallSite) {
    super(message);
    this.reason = reason;
    this.site = site;
  }
}

/** Returns ` at file:line`, or nothing if the site is unknown. */
export const atSite = (site: CallSite | undefined): string =>
  site?.file === undefined ? "" : ` at ${site.file}${site.line === undefined ? "" : `:${site.line}`}`;
