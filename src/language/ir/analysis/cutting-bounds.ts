/**
 * Lists what can cut a step from a search: each conjunct of a `bound` or `constraint`, a network with `overflow bound`,
 * and a type that runs out of fresh values. The engines count cut steps by their index in this list.
 */
import { cached } from "../../../base/support/index.ts";
import type { Expr, Model, Network } from "../model/model.ts";
import { conjunctsOf } from "../model/parts.ts";
import { allCodeIn } from "../model/traversal.ts";
import { type Bound, BoundNames } from "./bound-names.ts";

export interface CuttingBounds {
  /** Conditions with the same name are one bound. */
  readonly bounds: readonly Bound[];
  /** The index in `bounds` for a false condition or a full network. */
  readonly indices: ReadonlyMap<Expr | Network, number>;
}

const known = new WeakMap<Model, CuttingBounds>();

export const cuttingBoundsOf = (model: Model): CuttingBounds => cached(known, model, () => listBounds(model));

function listBounds(model: Model): CuttingBounds {
  const names = new BoundNames(model);
  const causes = new Map<Expr | Network, Bound>();
  for (const conjunct of [...model.actions.map(({ bound }) => bound), ...model.constraints].flatMap(conjunctsOf))
    causes.set(conjunct, names.ofExpression(conjunct));
  for (const code of allCodeIn(model.actions)) {
    if (code.kind !== "require" || !code.cuts) continue;
    const { condition } = code;
    causes.set(
      condition,
      names.ofExpression(condition.kind === "quantifier" ? condition.binders[0]!.domain : condition),
    );
  }
  for (const network of model.networks) if (network.overflow === "bound") causes.set(network, names.ofNetwork(network));
  const bounds = [...new Set(causes.values())];
  return { bounds, indices: new Map([...causes].map(([cause, bound]) => [cause, bounds.indexOf(bound)])) };
}
