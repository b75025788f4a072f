/** The limits on the text of a model (docs/reference/commands.md). */

/** In UTF-16 code units. The largest real models are about a hundredth of this size. */
export const maxFileSize = 4 * 1024 * 1024;
export const maxFileSizeText = `${Math.floor(maxFileSize / 1e6)} million characters`;
export const maxBracketDepth = 100;
/** The levels of expressions and statements. */
export const maxNesting = 150;
/** The operands and operators in a chain such as `a + b + c`, whose tree is as deep as the chain is long. */
export const maxChainLength = 500;
