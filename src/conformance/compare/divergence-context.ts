/**
 * The context of a divergence, for tools that look for its cause: the relevant source locations in the model, and the
 * calls of the code that led to it.
 */
import type { Span } from "../../base/source/index.ts";
import type { CodeNode } from "./code/node.ts";
import { refusalsOf } from "./divergence-explanation.ts";
import { nearestTo } from "./nearest-match.ts";
import type { ModelSide } from "./product/model-side.ts";
import type { Divergence } from "./product/product-state.ts";

export interface DivergenceContext {
  readonly places: readonly { readonly role: string; readonly span: Span }[];
  /** The actions that the model would have taken. */
  readonly actions: readonly string[];
  /** Most recent first. `code` is the key in the definition's `processes`. */
  readonly calls: readonly {
    readonly role: string;
    readonly code: string;
    readonly name: "step" | "recover";
    readonly given: readonly unknown[];
  }[];
  /** True if the only problem is that a replayed path is no longer possible. */
  readonly isLost: boolean;
}

/** `codes` is in the order of `nodes`. `differing` holds the explanation's names for the fields that differ. */
export function divergenceContextOf(
  divergence: Divergence,
  nodes: readonly CodeNode[],
  codes: readonly string[],
  differing: readonly string[],
  model: ModelSide,
): DivergenceContext {
  const { pair, event, implementationError, breach, overdue, lost } = divergence;
  const step = event?.kind === "code" && !implementationError && !breach ? event : undefined;
  const nearest = step && nearestTo(step, pair, model);
  const actions = [...new Set(nearest?.steps.map(({ label }) => label.action))];
  const refusals = step ? refusalsOf(step, pair, model).refusals : [];
  const words = differing.flatMap((what) => what.split(/[ .[]/));
  const fields = model.machine.model.variables.filter(({ name }) => words.includes(name));
  const handlers = model.machine.model.actions.filter(
    ({ receives }) => receives && receives.message === step?.received?.message,
  );
  const relevant = actions.length > 0 ? actions : overdue ? [overdue.action] : handlers;
  return {
    places: [
      ...relevant.map(({ span }) => ({ role: "the model's action", span })),
      ...(nearest?.blame ? [{ role: "the model's statement", span: nearest.blame.span }] : []),
      ...[...new Set(refusals.map(({ span }) => span))].map((span) => ({ role: "the model forbids it", span })),
      ...fields.map(({ span }) => ({ role: "the model's field", span })),
    ],
    actions: relevant.map(({ name }) => name),
    calls: [...callsTo(divergence, nodes, codes)],
    isLost: lost !== undefined,
  };
}

function* callsTo(
  divergence: Divergence,
  nodes: readonly CodeNode[],
  codes: readonly string[],
): Generator<DivergenceContext["calls"][number]> {
  const recovery = (node: CodeNode, disk: object) =>
    ({ role: "recovery", code: codes[nodes.indexOf(node)]!, name: "recover", given: [disk, node.me] }) as const;
  for (let at: Pick<Divergence, "pair" | "event"> | undefined = divergence; at; at = at.pair.from) {
    const { pair, event } = at;
    const steps = event?.kind === "round" ? event.shares : event?.kind === "code" ? [event] : [];
    for (const { node, input, readings, effects } of steps) {
      const index = nodes.indexOf(node);
      const given = [pair.nodes[index]?.memory ?? pair.nodes[index]?.disk, { ...input, ...readings }, node.me];
      yield { role: `step ${pair.depth + 1}`, code: codes[index]!, name: "step", given };
      if (effects) yield recovery(node, effects.after.disk);
    }
  }
  for (const node of nodes) yield recovery(node, {});
}
