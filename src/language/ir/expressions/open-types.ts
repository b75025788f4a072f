/** Syntactic tests for expressions whose type depends on the expected type. */

import type { Expression } from "../../syntax/tree.ts";
import type { Scope } from "../names/scope.ts";
import { caseNamesAt } from "../program/component-names.ts";

/** Whether `node` is `{a, b}`, which is a set unless a bag is expected, or builds a value around such a literal. */
export function hasSetLiteral(node: Expression): boolean {
  switch (node.kind) {
    case "paren":
      return hasSetLiteral(node.inner);
    case "call":
      return node.callee.kind === "name" && node.callee.name === "Some" && node.arguments.some(hasSetLiteral);
    case "sequence":
    case "tuple":
      return node.items.some(hasSetLiteral);
    case "record":
      return node.fields.some(({ value }) => hasSetLiteral(value));
    case "map":
      return node.entries.some(({ key, value }) => hasSetLiteral(key) || hasSetLiteral(value));
    default:
      // Any other form is typed by itself, and a set where a bag is needed is a type error.
      return node.kind === "set";
  }
}

/** Whether `node` reads something with a declared type, and so needs no expected type. */
export function isPlace(node: Expression): boolean {
  return node.kind === "paren" ? isPlace(node.inner) : ["name", "field", "index"].includes(node.kind);
}

/**
 * Whether the type of `node` depends on the expected type, as for `None`, `{}`, or a constructor shared by two types.
 */
export function needsExpectedType(scope: Scope, node: Expression): boolean {
  switch (node.kind) {
    case "paren":
      return needsExpectedType(scope, node.inner);
    case "name": {
      if (node.name === "None") return true;
      const types = caseNamesAt(node.name, node.span).flatMap((name) => scope.names.cases.get(name) ?? []);
      return !scope.names.isTaken(node.name, scope.self) && types.length > 1;
    }
    case "call":
      if (node.callee.kind === "name" && node.callee.name === "Some")
        return node.arguments.some((item) => needsExpectedType(scope, item));
      return node.callee.kind === "name" && needsExpectedType(scope, node.callee);
    case "set":
    case "sequence":
      return node.items.length === 0 || node.items.some((item) => needsExpectedType(scope, item));
    case "tuple":
      return node.items.some((item) => needsExpectedType(scope, item));
    case "record":
      return node.fields.some((field) => needsExpectedType(scope, field.value));
    case "map":
      return node.entries.some(({ key, value }) => needsExpectedType(scope, key) || needsExpectedType(scope, value));
    case "binary":
      return node.operator === "+" && needsExpectedType(scope, node.right) && needsExpectedType(scope, node.left);
    case "letIn":
      return needsExpectedType(scope, node.body);
    case "if":
      return needsExpectedType(scope, node.then) && needsExpectedType(scope, node.otherwise);
    default:
      // Any other form is typed by itself, and an ambiguous name in it is an error.
      return false;
  }
}
