/** Source text, spans and diagnostics. Any other module may import this one. */
export { codesOf, lookingAlike, mixesAlike } from "./alike.ts";
export { assert, InternalError, isLackOfMemory, unreachable } from "./assert.ts";
export { cached } from "./cached.ts";
export type { Diagnostic, Guidance, Phase } from "./diagnostic.ts";
export { applyEdits, before, behind, type Fix, replace, type SourceEdit, withLineEndsOf } from "./fix.ts";
export { habitAdvice, habitHint } from "./habits.ts";
export { deprecation, formerHint } from "./legacy.ts";
export type { Rule } from "./rule.ts";
export { mistakesOfSize, type RuleId, rules } from "./rules.ts";
export { closest, didYouMean } from "./suggest.ts";
export {
  codePoint,
  commandLinePath,
  cover,
  encloses,
  lineStarts,
  lineText,
  positionAt,
  type Source,
  type Span,
  spanText,
  wordsOfText,
} from "./text.ts";
export { worthTelling } from "./worth-telling.ts";
