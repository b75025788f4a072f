/** Computes the type of a value after one of its components is replaced. */
import type { PathStep } from "./code.ts";
import type { Type } from "./types.ts";

/** Widens `type` so that the component at `path` also includes `inner`. */
export function widenAt(type: Type, path: readonly PathStep[], inner: Type, join: (a: Type, b: Type) => Type): Type {
  const [step, ...rest] = path;
  if (!step) return join(type, inner);
  if (step.kind === "field") {
    const widen = (name: string, own: Type): Type => (name === step.name ? widenAt(own, rest, inner, join) : own);
    if (type.kind === "record")
      return {
        kind: "record",
        fields: type.fields.map((field) => ({ ...field, type: widen(field.name, field.type) })),
      };
    if (type.kind === "tuple") return { kind: "tuple", items: type.items.map((own, at) => widen(String(at), own)) };
    return type;
  }
  if (type.kind === "map") return { ...type, value: widenAt(type.value, rest, inner, join) };
  if (type.kind === "seq") return { ...type, item: widenAt(type.item, rest, inner, join) };
  return type;
}
