/** Turns what a `SizeRecorder` has collected into the `Sizes` of a model. */
import { encloses, type Span } from "../../../base/source/index.ts";
import type { Expr, Model, Size, SizeAssumption, SizeParameter, Sizes } from "../model/model.ts";
import { reachableFrom } from "../model/nodes.ts";
import { partsOf } from "../model/parts.ts";
import { boundedPartsOf } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import { parametersIn, substitute } from "../program/size-expressions.ts";
import { excerpt, type SizeRecorder } from "../program/size-recorder.ts";

/** The parts of a model that a proof reads. */
export const provedParts = (model: Model): readonly unknown[] => [
  model.variables,
  model.messages,
  model.actions,
  model.constraints,
  model.initially,
  model.progress,
  model.progress?.deadlock && model.terminal,
  model.properties.flatMap(({ kind, name, formula, abstraction }) =>
    kind === "reachable" ? [] : [[name, abstraction ? [mappingsIn(formula), provedParts(abstraction.model)] : formula]],
  ),
];

/** The items of a refinement's tuple, without the repetition for each member. */
const mappingsIn = (tuple: Expr): readonly Expr[] =>
  partsOf(tuple).filter(
    (item) =>
      item.kind !== "apply" || item.self?.kind !== "member" || item.self.name === item.define.process?.members[0],
  );

/** Whether values are checked against the type of `node`: a variable or a `checked` node. */
export const checksItsType = (node: object): node is { readonly type: Type; readonly span: Span } =>
  "storage" in node || ("kind" in node && node.kind === "checked");

export function finishSizes(recorder: SizeRecorder, model: Model, unpinned: readonly string[]): Sizes {
  const nodes = [...reachableFrom(provedParts(model))];
  pinUnrecorded(recorder, model, nodes);
  const matters = relevance(recorder, nodes);
  const reasons = new Map<string, string>();
  for (const { parameters = [...recorder.values.keys()], reason, span } of recorder.pins)
    if (parameters.length > 0 && matters(span))
      for (const name of parameters) if (!reasons.has(name) && !unpinned.includes(name)) reasons.set(name, reason);
  const pinned = new Map([...recorder.values].filter(([name]) => reasons.has(name)));
  const final = (size: Size) => substitute(size, pinned);
  const isOpen = (size: Size) => parametersIn(size).length > 0;

  const parameters = [...recorder.parameters].map(([name, { span, shown, size = 0, ...more }]): SizeParameter => {
    const [value, reason, formula] = [recorder.values.get(name), reasons.get(name) ?? more.reason, final(size)];
    if (!isOpen(formula)) return { name, span, kind: "fixed", shown, ...(reason && { reason }) };
    return value === undefined ? { name, span, kind: "computed", formula } : { name, span, kind: "arbitrary", value };
  });
  const assumptions = new Map<string, SizeAssumption>();
  for (const assumption of recorder.assumptions) {
    const condition = final(assumption.condition);
    const key = JSON.stringify(condition);
    if (isOpen(condition) && !assumptions.has(key) && matters(assumption.span))
      assumptions.set(key, { ...assumption, condition });
  }
  return {
    parameters,
    assumptions: [...assumptions.values()],
    ofLiteral: (literal: Expr) => {
      const size = literal.kind === "literal" && literal.size !== undefined ? final(literal.size) : 0;
      return isOpen(size) ? size : undefined;
    },
    boundsOf: (owner) => {
      const bounds = recorder.bounds.get(owner);
      return bounds && { low: final(bounds.low), high: final(bounds.high) };
    },
    ofFault: (kind) => {
      const { total, atOnce } = model.faults.find((fault) => fault.kind === kind) ?? {};
      const recorded = recorder.faults.get(kind);
      return {
        ...(total !== undefined && { total: final(recorded?.total ?? total) }),
        ...(atOnce !== undefined && { atOnce: final(recorded?.atOnce ?? atOnce) }),
      };
    },
  };
}

/** The generated code behind these variables depends on sizes in ways that are not recorded. */
const unrecorded: Readonly<Record<string, string>> = {
  monitor: "`linearizable`",
};

/** Pins what generated code depends on, and gives bounds to every type against which a value is checked. */
function pinUnrecorded(recorder: SizeRecorder, model: Model, nodes: readonly object[]): void {
  for (const { role } of model.variables)
    if (role in unrecorded) recorder.pinAll(`${unrecorded[role]} needs fixed sizes`);
  if (model.attacker) recorder.pinAll("the attacker needs fixed sizes");
  if (model.faults.some(({ kind }) => kind === "disconnect"))
    for (const kind of model.processes)
      if (kind.members.length === 1) recorder.pin(recorder.countOf(kind), `a single ${kind.name} has no connections`);
  const fields = model.messages.flatMap(({ fields, span }) => fields.map(({ type }) => ({ type, span })));
  for (const { type, span } of [...nodes.filter(checksItsType), ...fields])
    for (const part of boundedPartsOf(type)) {
      if (recorder.bounds.has(part)) continue;
      recorder.pinAll(`the type of \`${excerpt(span)}\` is inferred`);
      recorder.bounds.set(part, part.kind === "int" ? { low: part.low, high: part.high } : { low: 0, high: part.max! });
    }
}

/** Whether a record at a span matters. It does not in a definition, property, fairness or rank that the proof never reads. */
function relevance({ units }: SizeRecorder, nodes: readonly Readonly<Record<string, unknown>>[]) {
  const spans = nodes.flatMap(({ span }) => (span ? [span as Span] : []));
  const declarations = [...units].flatMap((unit) => unit.declarations);
  const ranks = declarations.flatMap((node) =>
    node.kind === "proof" ? node.clauses.flatMap(({ ranks = [] }) => ranks) : [],
  );
  const optional = declarations
    .flatMap((node): readonly { kind: string; span: Span }[] => (node.kind === "process" ? node.body : [node]))
    .filter(({ kind }) => kind === "define" || kind === "property" || kind === "fair")
    .concat(ranks);
  const isIn = (outer: Span, inner: Span) => outer.source === inner.source && encloses(outer, inner);
  return (span: Span | undefined): boolean => {
    const home = span && optional.find((node) => isIn(node.span, span));
    return !home || spans.some((read) => isIn(home.span, read));
  };
}
