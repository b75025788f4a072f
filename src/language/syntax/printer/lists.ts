/**
 * Formats bracketed lists and the comments between their elements. A list that starts with a newline in the source
 * stays expanded; others are collapsed if they fit.
 */
import type { Span } from "../../../base/source/index.ts";
import { type Comments, commentText, trailing } from "./comments.ts";
import { brokenGroup, type Doc, group, hardLine, indent, line, softLine } from "./layout.ts";

type Spelling = "ascii" | "unicode" | undefined;

/** A list element. `print` is lazy, because comments must be consumed in source order. */
export interface Element {
  readonly span: Span;
  readonly print: () => Doc;
}

interface ListOptions {
  readonly pad: boolean;
  readonly tail?: () => Doc;
  readonly separator?: Doc;
}

export class ListPrinter {
  constructor(
    protected readonly spelling: Spelling,
    protected readonly comments?: Comments,
  ) {}

  /** The operator of the enclosing bulleted list, unless there are brackets in between. */
  protected enclosingBulletList: "and" | "or" | undefined;

  protected within<T>(list: "and" | "or" | undefined, print: () => T): T {
    const around = this.enclosingBulletList;
    this.enclosingBulletList = list;
    const printed = print();
    this.enclosingBulletList = around;
    return printed;
  }

  /**
   * Prints `open a, b, c close`. Comments keep their position, either after an element or on their own line. `tail` is
   * printed after the elements, inside the brackets, and is used for comprehensions.
   */
  protected list(open: string, elements: readonly Element[], close: string, around: Span, options: ListOptions): Doc {
    return this.within(undefined, () => this.#elementsIn(open, elements, close, around, options));
  }

  #elementsIn(open: string, elements: readonly Element[], close: string, around: Span, options: ListOptions): Doc {
    if (elements.length === 0) return `${open}${close}`;
    const edge = options.pad ? line : softLine;
    const parts: Doc[] = [edge];
    let hasComments = false;
    elements.forEach((element, index) => {
      if (index > 0) parts.push(options.separator ?? ",");
      const before = this.commentsBefore(element.span.start);
      const trailingBefore = before.filter(({ own }) => !own);
      const above = before.filter(({ own }) => own);
      hasComments ||= before.length > 0;
      parts.push(...trailingBefore.map(({ layout }) => layout));
      if (index > 0) parts.push(line);
      for (const { layout } of above) parts.push(layout, hardLine);
      parts.push(element.print());
    });
    if (options.tail) parts.push(options.tail());
    // Without its comma, `N, // 2` would look like a division.
    else if (this.comments?.followsComma(elements.at(-1)!.span.end, around.end)) parts.push(",");
    for (const { layout, own } of this.commentsBefore(around.end)) {
      hasComments = true;
      parts.push(own ? [hardLine, layout] : layout);
    }
    const first = elements[0]?.span.start ?? 0;
    const expanded =
      hasComments || (this.comments?.brokenBetween(around.start, first) && this.#opensAt(around, open, first));
    return (expanded ? brokenGroup : group)(open, indent(...parts), edge, close);
  }

  /** Whether the newline before the first element comes after the opening bracket. */
  #opensAt(around: Span, open: string, first: number): boolean {
    const before = around.source.text.slice(around.start, first);
    return before.slice(before.lastIndexOf(open.slice(-1))).includes("\n");
  }

  protected commentsBefore(offset: number): { layout: Doc; own: boolean }[] {
    // After a comment on its own line, a trailing one has no code to follow.
    let own = false;
    return (this.comments?.takeBefore(offset) ?? []).map((comment) => {
      own ||= this.comments?.ownsLine(comment) ?? false;
      return { own, layout: own ? commentText(comment) : trailing(comment) };
    });
  }

  /** Comments in a position where they cannot have their own line. They move to the end of the line. */
  protected strayComments(offset: number): Doc[] {
    return (this.comments?.takeBefore(offset) ?? []).map(trailing);
  }
}
