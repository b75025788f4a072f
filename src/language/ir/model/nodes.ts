/**
 * A reflective traversal of the typed model. It does not depend on node shapes, so it automatically covers new kinds of
 * nodes.
 */

export type ModelNode = Readonly<Record<string, unknown>>;

/** Yields each object that is reachable from `start`, once. The field `skipped` is not followed. */
export function* reachableFrom(start: unknown, skipped?: string): Generator<ModelNode> {
  const seen = new Set<object>();
  const waiting: unknown[] = [start];
  while (waiting.length > 0) {
    const value = waiting.pop();
    if (typeof value !== "object" || value === null || seen.has(value)) continue;
    seen.add(value);
    if (!Array.isArray(value)) yield value as ModelNode;
    const keys = Object.keys(value);
    for (let at = keys.length - 1; at >= 0; at--)
      if (keys[at] !== "span" && keys[at] !== skipped) waiting.push((value as ModelNode)[keys[at]!]);
  }
}
