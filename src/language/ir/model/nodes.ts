/** A walk over parts of a model that knows nothing of their shapes: what is new in the model is not forgotten. */

export type ModelNode = Readonly<Record<string, unknown>>;

/** Every object that hangs together with `start`, each once. */
export function* reachableFrom(start: unknown): Generator<ModelNode> {
  const seen = new Set<object>();
  const waiting: unknown[] = [start];
  while (waiting.length > 0) {
    const value = waiting.pop();
    if (typeof value !== "object" || value === null || seen.has(value)) continue;
    seen.add(value);
    if (!Array.isArray(value)) yield value as ModelNode;
    const keys = Object.keys(value);
    for (let at = keys.length - 1; at >= 0; at--)
      if (keys[at] !== "span") waiting.push((value as ModelNode)[keys[at]!]);
  }
}
