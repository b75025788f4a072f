/** Collects the mistakes that one phase finds, each told once. */
import type { Diagnostic, RuleId, Span } from "../../../base/source/index.ts";
import type { Name } from "../../syntax/tree.ts";
import type { Deprecation } from "../model/model.ts";

const mostSuggestions = 100;

const placeOf = ({ rule, span, message }: Diagnostic): string =>
  `${rule} ${span?.start} ${span?.source.path} ${message}`;

export class Reporter {
  readonly diagnostics: Diagnostic[] = [];
  readonly deprecations: Deprecation[] = [];
  /** The same mistake is told once. */
  private readonly reported = new Set<string>();

  report(
    rule: RuleId,
    span: Span,
    message: string,
    more: Partial<Omit<Diagnostic, "rule" | "span" | "message">> = {},
  ): void {
    const found = { rule, span, message, ...more };
    if (this.reported.has(placeOf(found))) return;
    this.reported.add(placeOf(found));
    this.diagnostics.push(found);
  }

  /** A warning, which leaves the model valid. */
  deprecate(warning: Deprecation): void {
    if (this.reported.has(placeOf(warning))) return;
    this.reported.add(placeOf(warning));
    this.deprecations.push(warning);
  }

  /** Takes back what was reported after the first `count`. */
  takeBack(count: number): void {
    for (const taken of this.diagnostics.splice(count)) this.reported.delete(placeOf(taken));
  }

  /** Whether it is still worth looking for what was meant: nobody reads hundreds of suggestions, and each looks at all names. */
  get suggests(): boolean {
    return this.diagnostics.length < mostSuggestions;
  }
}

/** Reports a second declaration of a name. */
export function declaredTwice(reporter: Reporter, name: Name, first?: Span): void {
  reporter.report(
    "duplicate-name",
    name.span,
    `\`${name.text}\` is declared twice`,
    first ? { related: [{ span: first, message: "first here" }] } : {},
  );
}
