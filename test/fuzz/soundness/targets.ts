/**
 * Generates assignment targets: own fields, global state, shared fields of other processes, ghosts, and their
 * components.
 */
import { type GenContext, kindOf } from "./reads.ts";
import type { Shape } from "./shapes.ts";
import { value } from "./values.ts";
import type { Scope } from "./world.ts";

export interface Target {
  readonly text: string;
  readonly shape: Shape;
  readonly ghost: boolean;
  /** The condition under which the target exists. */
  readonly test?: string;
}

/** A random target that is assignable in this scope. */
export function randomTarget(gen: GenContext, scope: Scope): Target | undefined {
  const { dice, world } = gen;
  const roots: Target[] = [];
  const rounds = scope.inboxes !== undefined && !world.risky;
  // All processes run a round at once, so none may write what another can read.
  for (const { name, shape, storage } of scope.self?.fields ?? []) {
    if (!rounds || (storage !== "shared" && storage !== "ghost"))
      roots.push({ text: name, shape, ghost: storage === "ghost" });
  }
  if (!rounds) {
    for (const { name, shape, storage } of world.state) roots.push({ text: name, shape, ghost: storage === "ghost" });
    for (const { text, shape } of scope.known) {
      // The owner of a target must be a plain name.
      const kind = text === "self" || text.includes(".") ? undefined : kindOf(world, shape);
      for (const field of kind?.fields ?? []) {
        if (field.storage === "shared" || field.storage === "ghost")
          roots.push({ text: `${text}.${field.name}`, shape: field.shape, ghost: field.storage === "ghost" });
      }
    }
  }
  for (const { text, shape, isMutable } of scope.known)
    if (isMutable) roots.push(...Array<Target>(3).fill({ text, shape, ghost: false }));
  if (roots.length === 0) return undefined;
  return partOf(gen, scope, dice.one(roots));
}

/** The target itself, or one of its components. */
function partOf(gen: GenContext, scope: Scope, target: Target): Target | undefined {
  const { dice, world } = gen;
  const { shape, text } = target;
  if (target.test !== undefined || !dice.chance(60)) return target;
  // The record of a message may have no fields.
  if (shape.kind === "record" && shape.fields.length > 0) {
    const field = dice.one(shape.fields);
    return partOf(gen, scope, { ...target, text: `${text}.${field.name}`, shape: field.shape });
  }
  if (shape.kind === "tuple") {
    const at = dice.between(0, shape.items.length - 1);
    return partOf(gen, scope, { ...target, text: `${text}.${at}`, shape: shape.items[at] as Shape });
  }
  if (shape.kind === "map") {
    const key = value(gen, shape.key, scope, 1);
    return key === undefined
      ? undefined
      : partOf(gen, scope, { ...target, text: `${text}[${key}]`, shape: shape.value });
  }
  if (shape.kind === "seq" && shape.max > 0 && !target.ghost) {
    const at = dice.between(1, shape.max);
    const test = world.risky && dice.chance(10) ? undefined : `len(${text}) >= ${at}`;
    return { ...target, text: `${text}[${at}]`, shape: shape.item, test };
  }
  return target;
}
