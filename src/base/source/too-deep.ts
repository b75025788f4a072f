/**
 * Turns a stack overflow into the error `too-deep`. Every pass over a model is recursive, and each needs another amount
 * of stack for one level, so no fixed depth would suit them all.
 */
import type { Diagnostic } from "./diagnostic.ts";
import type { Span } from "./text.ts";

/** A declaration, by its name. */
export interface NamedSpan {
  readonly text: string;
  readonly span: Span;
}

/** Recognizes a stack overflow by its message, which differs between browsers and survives the way from a worker. */
export const isStackOverflow = (error: unknown): boolean =>
  /call stack size|too much recursion/.test(String(Object(error).message));

/** Code that is nested less deeply than this fits on any stack. */
const harmlessLevels = 200;
/** The pass that overflows knows nothing about declarations, so the deepest one is remembered for it. */
let deepest: { readonly name: NamedSpan; readonly levels: number } | undefined;

/** Records how many levels a declaration has, together with the declarations that it uses. */
export function noteDepth(name: NamedSpan, levels: number): void {
  if (levels >= (deepest?.levels ?? harmlessLevels)) deepest = { name, levels };
}

/** Returns the deepest declaration since the last call, unless all were harmless. */
export function takeDeepest(): NamedSpan | undefined {
  const name = deepest?.name;
  deepest = undefined;
  return name;
}

/** The error for a stack overflow, at the declaration that caused it if that is known. */
export const tooDeepError = (name: NamedSpan | undefined): Diagnostic => ({
  rule: "too-deep",
  ...(name && { span: name.span }),
  message: `${name ? `\`${name.text}\`, with all that it uses,` : "the input"} is nested deeper than the limit of the call stack`,
  hint: "shorten the longest chain of definitions, procedures, types or files that use each other; a few hundred fit",
});
