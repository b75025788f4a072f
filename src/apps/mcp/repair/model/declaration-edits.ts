/**
 * Generates candidate edits of a model's declarations: durability, initial values, sizes, and assumptions about
 * fairness and the network.
 */

import { encloses, spanAfter, spanBefore, spanText, wordsOfText } from "../../../../base/source/index.ts";
import type { Finding } from "../../../../checker/counterexample/index.ts";
import { endsFault } from "../../../../language/ir/index.ts";
import {
  type Declaration,
  type Expression,
  type FieldDeclaration,
  type NetworkDeclaration,
  nodesIn,
} from "../../../../language/syntax/index.ts";
import { exchange, operatorSpan, pastComment } from "../search/layout.ts";
import { type CandidateFix, candidateFix } from "../search/search.ts";
import type { ModelStructure } from "./model-structure.ts";
import { isUserAction } from "./suspects.ts";
import { constantsOf } from "./vocabulary.ts";

type Edits = Generator<CandidateFix>;

const keyword = ({ span }: Declaration, word: string) => operatorSpan(spanBefore(span), word);

/** Inserts a declaration after the last one that is not a check or a scenario. */
export function newDeclaration(
  { unit, isOwn }: ModelStructure,
  text: string,
  cost: number,
  assumes: string,
): CandidateFix {
  const last = unit.declarations.findLast(({ kind, span }) => kind !== "check" && kind !== "run" && isOwn(span));
  return candidateFix(pastComment((unit.variant ? unit : (last ?? unit)).span), `\n${text}`, cost, assumes);
}

export function* editsOfDeclarations(structure: ModelStructure, finding: Finding | undefined): Edits {
  const rule = finding?.kind === "error" ? finding.failure.rule : undefined;
  const hasTimers = structure.model.variables.some(({ role }) => role === "timer");
  for (const node of structure.declarations.filter(({ span }) => structure.isOwn(span))) {
    if (node.kind === "field") yield* ofField(node, structure);
    if (node.kind === "network") yield* ofNetwork(node, rule === "overflow" || rule === "capacity");
    if (node.kind === "param" && isTunable(node.name.text, structure)) {
      const { value } = node;
      const assumes = `the protocol is free to choose ${node.name.text}`;
      if (value.kind === "boolean") yield candidateFix(value.span, value.value ? "False" : "True", 1.5, assumes);
      else for (const by of [1, -1, 2]) yield shifted(value, by, by === 1 ? 1.3 : 2.5, assumes);
    }
    if ((rule === "range" || rule === "capacity") && ["field", "type", "message"].includes(node.kind))
      for (const { high, size } of nodesIn(node))
        for (const by of high || size ? [1, 2, 4] : [])
          yield shifted((high ?? size) as Expression, by, 2 + by / 4, "the larger values are intended");
    if (node.kind === "action" && hasTimers && !node.urgent)
      yield candidateFix(keyword(node, "action"), "urgent action", 2.5, `${node.name.text} happens without delay`);
    if (node.kind === "task")
      for (const [at, step] of node.steps.slice(1).entries()) yield exchange(node.steps[at]!.span, step.span, 1.8);
    if (node.kind === "fair" && finding?.kind === "liveness" && node.strength === "weak")
      yield candidateFix(keyword(node, "weak"), "strong", 2.2, fairness.strong);
  }
  if (finding?.kind === "liveness" || finding?.kind === "deadlock")
    yield* ofFairness(structure, finding.kind === "liveness");
}

function shifted(node: Expression, by: number, cost: number, assumes?: string): CandidateFix {
  if (node.kind === "integer") return candidateFix(node.span, String(node.value + by), cost, assumes);
  return candidateFix(spanAfter(node.span), by < 0 ? ` - ${-by}` : ` + ${by}`, cost, assumes);
}

/**
 * Whether only the protocol's code uses a parameter, so that it affects neither the size of the model nor the
 * specification.
 */
function isTunable(name: string, { claimed, declarations, parts }: ModelStructure): boolean {
  const sizes = declarations.flatMap((node) => {
    if (node.kind === "process" || node.kind === "param")
      return (node.kind === "param" ? node.value : node.range) ?? [];
    return ["field", "type", "message", "network"].includes(node.kind) ? { span: node.span } : [];
  });
  const bounds = parts.flatMap(({ bound }) => bound ?? []);
  return !claimed.has(name) && ![...sizes, ...bounds].some(({ span }) => wordsOfText(spanText(span)).includes(name));
}

function* ofField(node: FieldDeclaration, { model, suspects, isGhost }: ModelStructure): Edits {
  if (isGhost(node.name.text)) return;
  if (model.faults.some(({ kind, total }) => (kind === "crash" || kind === "restart") && total !== 0)) {
    const isLost = suspects.some(({ span }) => encloses(node.span, span));
    if (node.storage === "volatile") yield candidateFix(keyword(node, "volatile"), "durable", isLost ? 0.5 : 2);
    if (node.storage === "durable") yield candidateFix(keyword(node, "durable"), "volatile", 2.5);
  }
  const variable = model.variables.find(({ span }) => encloses(node.span, span));
  if (!variable || node.initial?.mode !== "=") return;
  const { value } = node.initial;
  for (const other of constantsOf(variable.type)) yield candidateFix(value.span, other, 2.6);
  if (variable.type.kind === "int") for (const by of [1, -1]) yield shifted(value, by, 2.6);
}

function* ofNetwork(node: NetworkDeclaration, isFull: boolean): Edits {
  if (node.discipline === "unordered")
    yield candidateFix(keyword(node, "unordered"), "fifo", 3.5, "messages between two processes arrive in order");
  if (!isFull || !node.capacity) return;
  for (const by of [1, 2, 4, 8]) yield shifted(node.capacity, by, 0.5 + by / 10);
  const span = spanAfter(node.each ? operatorSpan(node.capacity.span, "each") : node.capacity.span);
  yield candidateFix(
    span,
    " overflow bound",
    3,
    "messages accumulate without bound; states with more messages in flight are not checked",
  );
}

const fairness = {
  weak: "the real system guarantees that this action, if it stays enabled, is eventually taken; that is wrong for an optional action",
  strong:
    "the real system guarantees that this action, if it is enabled infinitely often, is eventually taken; that is wrong for an optional action",
};

/** Generates fairness assumptions, weakest first. For a deadlock, only recovery from a fault can help. */
function* ofFairness(structure: ModelStructure, isLiveness: boolean): Edits {
  const { actions } = structure.model;
  const ends = new Set(actions.filter(endsFault).map(({ kind }) => kind));
  for (const end of ends) yield newDeclaration(structure, `fair weak ${end}`, 0.6, "such a fault eventually ends");
  if (!isLiveness) return;
  const written = actions.filter(isUserAction);
  const owners = new Set(written.map(({ process, name }) => process?.name ?? name));
  const singles = written.flatMap(({ process, name, parameters, receives }) => {
    const target = process ? `${process.name}.${name}` : name;
    const varying = receives ? ["from"] : parameters.map(({ local }) => local.name);
    return [target, ...varying.map((name) => `${target} for each ${name}`)];
  });
  const each = new Set(singles.filter((target) => !target.includes(" for each ")));
  const levels = [singles, [...owners], [[...owners, ...ends].join(", ")], [[...each, ...ends].join(", ")]];
  for (const [level, targets] of levels.entries())
    for (const target of targets) {
      yield newDeclaration(structure, `fair weak ${target}`, 0.6 + level / 10, fairness.weak);
      yield newDeclaration(structure, `fair strong ${target}`, 1.5 + level / 10, fairness.strong);
    }
}
