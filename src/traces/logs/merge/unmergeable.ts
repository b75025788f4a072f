/** The error of a merge. */

import type { Diagnostic } from "../../../base/source/index.ts";

export class Unmergeable extends Error {
  readonly diagnostic: Diagnostic;

  constructor(message: string, details?: Partial<Diagnostic>) {
    super(message);
    this.diagnostic = { rule: "unusable-trace", ...details, message };
  }
}

/** For files that cannot be the parts of one run. */
export const notOneRun = (message: string): Unmergeable =>
  new Unmergeable(message, { hint: "give the files of one run, one for each node; check separate runs separately" });
