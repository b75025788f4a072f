/** Finds the code that each `after` and `loop invariant` refers to, and records it in `Names`. */
import { closest, didYouMean, encloses } from "../../../base/source/index.ts";
import {
  type AfterDeclaration,
  type Block,
  type Declaration,
  type LoopInvariantDeclaration,
  nodesIn,
  type Statement,
  type Unit,
} from "../../syntax/tree.ts";
import type { Declared } from "../declarations/declare.ts";
import type { Context } from "../names/context.ts";
import type { Program } from "../program/program.ts";
import { editsIn } from "../program/variant-parts.ts";

/** A body under one of its names: `timeout`, `on Vote`. A step has its own name and that of its task. */
interface Target {
  readonly name: string;
  readonly kind: "action" | "procedure" | "task" | "handler";
  readonly body: Block;
}

function targetsIn(node: Declaration): readonly Target[] {
  switch (node.kind) {
    case "action":
    case "procedure":
      return [{ name: node.name.text, kind: node.kind, body: node.body }];
    case "handler": {
      const { event, kind, body } = node;
      return [{ name: `on ${event.kind === "message" ? event.message.text : event.kind}`, kind, body }];
    }
    case "task":
      return node.steps.flatMap(({ name, body }) => [
        { name: name.text, kind: "action", body },
        { name: node.name.text, kind: "task", body },
      ]);
    default:
      // An `after` that names any other declaration finds no target, which is an error.
      return [];
  }
}

const targetName = ({ target }: AfterDeclaration | LoopInvariantDeclaration): string =>
  target.isEvent ? `on ${target.name.text}` : target.name.text;

/** The bodies that `node` refers to among the declarations of its own process, or of the top level. */
export function targetsOf(
  node: AfterDeclaration | LoopInvariantDeclaration,
  siblings: readonly Declaration[],
): readonly Target[] {
  const named = siblings.flatMap(targetsIn).filter(({ name }) => name === targetName(node));
  // A step wins over a task with the same name.
  return named.some(({ kind }) => kind === "action") ? named.filter(({ kind }) => kind !== "task") : named;
}

export function attachToCode(context: Context, program: Program, unit: Unit, { code, names }: Declared): void {
  for (const { node, kind } of code) {
    if (node.kind !== "after" && node.kind !== "loop invariant") continue;
    const siblings = code.flatMap((one) => (one.kind === kind ? one.node : []));
    const found = targetsOf(node, siblings);
    const name = targetName(node);
    const { span, text } = node.target.name;
    if (new Set(found.map((target) => target.kind)).size > 1) {
      context.report("duplicate-name", span, `\`${name}\` names both a procedure and an action or task`, {
        hint: "rename the procedure",
      });
    } else if (found.length === 0) {
      if (isRemoved(program, unit, node)) continue;
      const elsewhere = code.find((one) => targetsIn(one.node).some((target) => target.name === name));
      const place = elsewhere?.kind ? `into \`process ${elsewhere.kind.name} { … }\`` : "to the top level";
      const what = node.target.isEvent ? "handler" : "action, procedure or task";
      const near = closest(
        name,
        siblings
          .flatMap(targetsIn)
          .flatMap((target) => ((target.kind === "handler") === node.target.isEvent ? target.name : [])),
      );
      context.report(
        "unknown-name",
        span,
        `${kind?.name ?? "the top level"} has no ${what} \`${name}\``,
        elsewhere
          ? { hint: `move this \`${node.kind}\` ${place}` }
          : didYouMean(near?.slice(name.length - text.length), span),
      );
    } else if (node.kind === "after") {
      const { sender } = node;
      if (sender && (!node.target.isEvent || text === "restart" || text === "round")) {
        context.report("unknown-name", sender.span, `\`${name}\` has no sender`, {
          hint: `only the handler of a message has one; remove \`from ${sender.text}\``,
        });
        continue;
      }
      const update = { body: node.body, sender, base: baseOf(program, unit, node) };
      for (const { body } of found) names.ghostUpdates.set(body, [...(names.ghostUpdates.get(body) ?? []), update]);
    } else {
      const loop = findLoop(context, node, found);
      if (loop) names.loopInvariants.set(loop, [...(names.loopInvariants.get(loop) ?? []), node]);
    }
  }
}

/** Whether `node` is inherited and a variant has taken its target away. It then has no effect. */
function isRemoved(program: Program, unit: Unit, node: AfterDeclaration | LoopInvariantDeclaration): boolean {
  const hasRemoved = (variant: Unit | undefined, target: string): boolean =>
    variant !== undefined &&
    !encloses(variant.span, node.span) &&
    editsIn(program.variants.get(variant.name.text)?.slots ?? [])
      .flatMap(({ parts }) => parts)
      .flatMap((part) => ("kind" in part ? targetsIn(part).map(({ name }) => name) : part.name.text))
      .includes(target);
  const { component } = node.span;
  const target = targetName(node);
  return (
    hasRemoved(unit, target) ||
    (component !== undefined &&
      hasRemoved(program.models.get(component.model), target.replace(`${component.name}.`, "")))
  );
}

/** The base of the variant in whose text `node` is: `unit` or a model that it inherits from. */
function baseOf(program: Program, unit: Unit, node: AfterDeclaration): Unit | undefined {
  const seen = new Set<Unit>();
  for (let model: Unit | undefined = unit; model && !seen.has(model); ) {
    seen.add(model);
    const base: Unit | undefined = program.models.get(program.variants.get(model.name.text)?.base ?? "");
    if (encloses(model.span, node.span)) return base;
    model = base;
  }
  return undefined;
}

function findLoop(context: Context, node: LoopInvariantDeclaration, targets: readonly Target[]): Statement | undefined {
  const { text, span } = node.variable;
  const all = (nodesIn(targets.map(({ body }) => body)) as readonly Statement[]).filter((one) => one.kind === "for");
  const loops = all.filter(({ binders }) => binders.some(({ name }) => name.text === text));
  if (loops.length === 1) return loops[0];
  const variables = all.flatMap(({ binders }) => binders.map(({ name }) => name.text));
  if (loops.length === 0)
    context.report("unknown-name", span, `\`${targetName(node)}\` has no loop \`for ${text}\``, {
      ...(variables.length > 0 && { expected: [...new Set(variables)].join(", ") }),
      hint: "name the action, procedure or handler whose own body has the loop",
    });
  else
    context.report("duplicate-name", span, `\`${targetName(node)}\` has ${loops.length} loops \`for ${text}\``, {
      hint: "give their variables different names",
      related: loops.map((loop) => ({ span: loop.span, message: "one of the loops" })),
    });
  return undefined;
}
