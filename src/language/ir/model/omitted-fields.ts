/**
 * Adapts a model to code and logs, whose messages have no ghost fields. Lowering leaves these fields out, and marks each
 * read of one. What depends on such a read is unknown: its updates are removed, and its properties are not evaluated.
 * After `seen := msg.history`, for example, the ghost `seen` is unknown, and so is an invariant that reads it.
 */
import { positionAt, type Span } from "../../../base/source/index.ts";
import { literalOf, readOf } from "./builders.ts";
import type { Expr, Model, Property, Stmt, Variable } from "./model.ts";
import { expressionsOf } from "./parts.ts";
import { withoutStatements } from "./strip-statements.ts";
import { allCodeIn, type CodeHolder, isExpr } from "./traversal.ts";
import type { Type } from "./types.ts";

/** No variable of a model has this id. */
const markerId = -1;

export function readOfOmittedField(type: Type, span: Span): Expr {
  const initial: Variable["initial"] = { mode: "value", value: literalOf(false, span) };
  const marker: Variable = {
    id: markerId,
    name: "a ghost field",
    type,
    storage: "ghost",
    role: "field",
    initial,
    span,
  };
  return readOf(marker, undefined, span);
}

const statementsIn = (holder: CodeHolder): readonly Stmt[] =>
  allCodeIn(holder).flatMap((code) => (isExpr(code) ? [] : code));

/** The variable that a statement assigns, or the id of the local. */
function targetOf(statement: Stmt): Variable | number | undefined {
  if (statement.kind === "assign") return statement.place.root.variable;
  return statement.kind === "let" || statement.kind === "setLocal" ? statement.local.id : undefined;
}

export function withoutReadsOfOmittedFields(model: Model): Model {
  if (!model.messages.some(({ omittedFields }) => omittedFields)) return model;
  const unknown = new Set<Variable | number | undefined>();
  const isUnknown = (holder: CodeHolder): boolean =>
    allCodeIn(holder).some((code) =>
      code.kind === "read"
        ? code.variable.id === markerId || unknown.has(code.variable)
        : code.kind === "local" && unknown.has(code.local.id),
    );
  const statements = statementsIn(model.actions);
  const removed = new Set<Stmt>();
  for (let before = -1; before !== removed.size; ) {
    before = removed.size;
    for (const statement of statements) {
      if (removed.has(statement) || !(unknown.has(targetOf(statement)) || isUnknown(expressionsOf(statement))))
        continue;
      removed.add(statement);
      for (const part of statementsIn(statement)) unknown.add(targetOf(part) ?? markerId);
    }
  }
  const marked = (property: Property): Property => ({
    ...property,
    formula: literalOf(true, property.span),
    needsGhostField: true,
  });
  const assertions = statementsIn([...removed]).flatMap(({ kind, span }): readonly Property[] => {
    const name = `the assertion in line ${positionAt(span.source, span.start).line}`;
    return kind === "assert"
      ? [marked({ name, kind: "invariant", formula: literalOf(true, span), cites: [], span })]
      : [];
  });
  const { behaviours } = model;
  return {
    ...withoutStatements(model, (statement) => removed.has(statement)),
    properties: [
      ...model.properties.map((one) => (isUnknown(one.formula) ? marked(one) : one)),
      ...new Map(assertions.map((one) => [one.name, one])).values(),
    ],
    behaviours: {
      ...behaviours,
      atoms: behaviours.atoms.map((atom) => (isUnknown(atom) ? literalOf(true, atom.span) : atom)),
      properties: behaviours.properties.map((one) =>
        isUnknown(one.written?.()) ? { ...one, needsGhostField: true } : one,
      ),
    },
    histories: model.histories.map((history) => ({
      ...history,
      events: new Map([...history.events].filter(([, { values }]) => !isUnknown(values.map(({ value }) => value)))),
    })),
    constraints: model.constraints.filter((one) => !isUnknown(one)),
    terminal: model.terminal.map((one) => (isUnknown(one) ? literalOf(true, one.span) : one)),
    // No message is in flight at the start, but the test cannot be evaluated.
    initially: model.initially.filter(
      (one) => !allCodeIn(one).some((code) => code.kind === "read" && code.variable.id === markerId),
    ),
    runs: [],
  };
}
