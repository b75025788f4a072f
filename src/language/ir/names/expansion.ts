/** Tracks the definitions, procedures and types that are being lowered, and refuses those that expand too far. */
import { type NamedSpan, noteDepth, type Span } from "../../../base/source/index.ts";
import { type Extent, maxParts } from "../model/extent.ts";
import type { Reporter } from "../program/reporter.ts";

export class Expansion {
  readonly #reporter: Reporter;
  /** Each is lowered at its first use, which is in the one before it. */
  readonly #open: NamedSpan[] = [];

  constructor(reporter: Reporter) {
    this.#reporter = reporter;
  }

  /** After a stack overflow, the declaration at which the chain starts. */
  get outermost(): NamedSpan | undefined {
    return this.#open[0];
  }

  enter(name: NamedSpan): void {
    this.#open.push(name);
  }

  /** `extent` is absent for a member of a recursive group, which is not complete yet. */
  leave(extent?: Extent): void {
    const name = this.#open.pop()!;
    if (extent) noteDepth(name, extent.levels);
  }

  /**
   * Whether a declaration may be used at `span`; if not, reports an error. A use in another declaration only adds to the
   * extent of that one, so a declaration that nothing uses may have any size.
   */
  allowsUse(name: string, extent: Extent, span: Span): boolean {
    return extent.parts <= maxParts || this.#open.length > 0 || this.refuse(`\`${name}\``, span);
  }

  /** Reports that `subject` has more than `maxParts` parts. */
  refuse(subject: string, span: Span): false {
    this.#reporter.report(
      "expanded-size",
      span,
      `${subject} expands to more than the limit of ${maxParts.toLocaleString("en")} parts`,
      { hint: "each use of a definition, procedure or type is a copy of it; to use a value twice, name it with `let`" },
    );
    return false;
  }
}
