/** Detects a crash between two writes of one step, and names the fields written before and after it. */
import { diskAfter, isSame, partsOfStep, type StepPart } from "../protocol/runtime/index.ts";
import type { CodeNode, StepEffects } from "./code/node.ts";
import type { NodeState } from "./code/node-state.ts";
import type { ProductEvent, ProductState } from "./product/product-state.ts";

export interface SplitWrite {
  readonly node: CodeNode;
  /** The fields of the disk that the last write before the crash changed. */
  readonly written: readonly string[];
  /** The fields that the later writes of the step would have changed. */
  readonly pending: readonly string[];
}

/**
 * Returns the split write of an event that starts in the given product state. `nodes` are in the order of that state's
 * nodes.
 */
export function splitWriteIn(
  event: ProductEvent | undefined,
  pair: ProductState,
  nodes: readonly CodeNode[],
): SplitWrite | undefined {
  const steps = event?.kind === "round" ? event.shares : event?.kind === "code" ? [event] : [];
  return steps.flatMap(
    ({ node, effects: stepEffects }) => splitWriteOf(node, stepEffects, pair.nodes[nodes.indexOf(node)]) ?? [],
  )[0];
}

function splitWriteOf(
  node: CodeNode,
  stepEffects: StepEffects | undefined,
  before: NodeState | undefined,
): SplitWrite | undefined {
  if (!stepEffects?.interrupted || !before) return undefined;
  const effects = stepEffects.steps.flatMap((step) => partsOfStep(step, node.name));
  const changes = changedFields(effects, before.disk);
  const { performed } = stepEffects.interrupted;
  const written = changes[performed - 1] ?? [];
  const pending = [...new Set(changes.slice(performed).flat())];
  return written.length > 0 && pending.length > 0 ? { node, written, pending } : undefined;
}

/** For each effect that `StepEffects.interrupted` counts, returns the disk fields that it changes. */
function changedFields(effects: readonly StepPart[], first: NodeState["disk"]): readonly (readonly string[])[] {
  let disk = first;
  return effects.flatMap((effect): readonly (readonly string[])[] => {
    if (effect.kind === "state" || effect.kind === "later") return [];
    if (effect.kind === "share") return [[]];
    if (effect.kind === "send") {
      const { to } = effect.message;
      return Array.isArray(to) && to.length > 1 ? to.map(() => []) : [[]];
    }
    const before = disk;
    disk = diskAfter(before, effect);
    return [Object.keys(disk).filter((field) => !isSame(before[field], disk[field]))];
  });
}

/**
 * Formats a hint such as "`total` and `seen` must be written atomically". `differing` holds the variables in which the
 * code differs from the model.
 */
export function oneWriteText({ written, pending }: SplitWrite, differing: readonly string[] = []): string {
  // With three writes, the last may be unrelated, so keep only the fields that differ.
  const related = pending.filter((field) => differing.includes(field));
  const fields = [...new Set([...written, ...(related.length > 0 ? related : pending)])].map((field) => `\`${field}\``);
  if (fields.length === 1) return `${fields[0]} must be written only once`;
  return `${fields.slice(0, -1).join(", ")} and ${fields.at(-1)} must be written atomically`;
}
