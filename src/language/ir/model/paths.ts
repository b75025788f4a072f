/** Computes the type of a component of a value, and that of the value after a component is replaced. */
import type { PathStep } from "./code.ts";
import { never, type Type } from "./types.ts";

export type PartStep = { readonly kind: "index" } | { readonly kind: "field"; readonly name: string };

/** The type of the component that `step` selects. */
export function typeAt(type: Type, step: PartStep): Type {
  if (step.kind === "index") return type.kind === "map" ? type.value : "item" in type ? type.item : never;
  if (type.kind === "tuple") return type.items[Number(step.name)]!;
  return type.kind === "record" ? type.fields.find(({ name }) => name === step.name)!.type : never;
}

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
