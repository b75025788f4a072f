/** The parser (`parse`) and formatter (`format`, `print`) of the modelling language. */

export { format } from "./format.ts";
export { fragmentAt } from "./fragment.ts";
export { type Lexeme, lexemesOf } from "./lexemes.ts";
export { maxBracketDepth, maxChainLength, maxFileSize, maxFileSizeText, maxNesting } from "./lexer/limits.ts";
export { operatorForSpelling } from "./lexer/operators.ts";
export { blameUnfinishedLine, parse } from "./parse.ts";
export { parseExpression } from "./parse-expression.ts";
export { print } from "./print.ts";
export { readSettings } from "./read-settings.ts";
export { isSameCode } from "./tree/equality.ts";
export type * from "./tree/index.ts";
export { namesIn, nodesIn } from "./tree/walk.ts";
