/** Keeps one inspector for each model. */
import type { Model } from "../../language/ir/index.ts";
import { Inspector, type Machine } from "../interpreter/index.ts";
import { sameLabel } from "./match.ts";

const inspectors = new WeakMap<Model, Inspector>();

export function inspectorOf({ model }: Machine): Inspector {
  if (!inspectors.has(model)) inspectors.set(model, new Inspector(model, sameLabel));
  return inspectors.get(model)!;
}
