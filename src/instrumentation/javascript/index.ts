/**
 * The one analysis of users' JavaScript and TypeScript. No other module calls the parser.
 *
 * It uses Babel's parser, which also reads TypeScript. A function that cannot be parsed, or that has a direct `eval`,
 * uses every variable. No analysis can follow every alias, so changes of shared state are observed at run time, and the
 * text only attributes them. A change that no text explains counts as written and read.
 */

export type { ExportDefaultDeclaration, ExportNamedDeclaration, Node } from "@babel/types";
export { assignedGlobals, globalObjectNames } from "./assigned-globals.ts";
export { mayBeReadInBackground } from "./background-uses.ts";
export { factsOf, hasPrivateMembers, isNative, mentions, sourceOf } from "./function-facts.ts";
export { literalCalls } from "./literal-calls.ts";
export { isOptionalProperty } from "./optional-properties.ts";
export { returnsValue } from "./returned-values.ts";
export { type FunctionSyntax, isInFunction, parseFile, type Reference, Syntax } from "./syntax.ts";
export { type TimeUse, timeUseIn } from "./time-tests.ts";
export { childrenOf, contains, nameOf, type Range, type SyntaxNode, stringOf, targetsIn } from "./tree.ts";
export { ValueFlow } from "./value-flow.ts";
export {
  actsOnOldState,
  changedFieldsIn,
  mayChange,
  propertyNamed,
  type Use,
  usesIn,
  variableNamed,
  writingMethods,
} from "./variable-uses.ts";
