/** The one analysis of users' JavaScript and TypeScript (decision 0070). No other module calls the parser. */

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
