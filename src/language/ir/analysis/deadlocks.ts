/** Decides from the text of a model where "this state has a step" needs more than a guard that holds. */
import { cached } from "../../../base/support/index.ts";
import { handshakeReceiversOf } from "../model/handshakes.ts";
import type { Action, Expr, Model, Stmt } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import { allCodeIn } from "../model/traversal.ts";
import { cardinality } from "../model/type-facts.ts";

/** False for a model with `terminal when True`. */
export const canDeadlock = ({ terminal }: Pick<Model, "terminal">): boolean =>
  !terminal.some((formula) => formula.kind === "literal" && formula.value);

/** Whether the action receives from a `network set`. The message stays, so the step may change nothing. */
export const redelivers = ({ networks }: Pick<Model, "networks">, { receives }: Action): boolean =>
  receives !== undefined && networks[receives.message.network]!.discipline === "set";

/**
 * A step counts as cut only if its body would not block. A *trial* finds that out: it runs the body without the bounds,
 * and discards the effects. If every branch blocks, the instance is disabled. A branch that fails does not block, since
 * a bound is often there to prevent a range error.
 */
export interface CutTrial {
  /** Whether a trial is needed if the `bound` is false. */
  readonly afterBound: boolean;
  /** Whether one is needed if a full network, or the `bound` of the receiver of a handshake, cuts a branch. */
  readonly afterBranch: boolean;
  /** Set for a redelivery with a `bound`. It is not cut either if it would change nothing, but `enabled` still counts it. */
  readonly needsChange: boolean;
  /** Whether the trial omits the sends on networks with `overflow bound`. It cannot if the body queries a network. */
  readonly omitsSends: boolean;
}

const noTrial: CutTrial = { afterBound: false, afterBranch: false, needsChange: false, omitsSends: false };
const trials = new WeakMap<Model, Map<Action, CutTrial>>();

export function cutTrialOf(model: Model, action: Action): CutTrial {
  return cached(
    cached(trials, model, () => new Map<Action, CutTrial>()),
    action,
    () => planTrial(model, action),
  );
}

function planTrial(model: Model, action: Action): CutTrial {
  if (action.kind !== "action" && action.kind !== "step" && action.kind !== "handler") return noTrial;
  const receivers = handshakeReceiversOf(model, action).flatMap(({ handlers }) => handlers);
  const bodies = [action, ...receivers].map(({ body }) => body);
  const stopsOf = stopFinder(model);
  const received = receivers.map(({ bound, body }) => inSequence([{ ...passes, cuts: !!bound }, stopsOf(body)]));
  const handshake = receivers.length > 0 ? [{ ...passes, blocks: true }, inAlternatives(received)] : [];
  const { blocks, blocksAfterCut } = inSequence([stopsOf(action.body), ...handshake]);
  // A trial that omits sends cannot tell what changes.
  const needsChange = action.bound !== undefined && redelivers(model, action) && !blocksAfterCut;
  if (!(blocks && action.bound) && !blocksAfterCut && !needsChange) return noTrial;
  // A sample of a range cannot show that every branch blocks.
  const isSampled = allCodeIn(bodies).some(
    (code) => code.kind === "pick" && code.binders.some(({ local }) => model.sampling?.samplers.has(local.id)),
  );
  if (isSampled) return noTrial;
  const omitsSends =
    blocksAfterCut &&
    !allCodeIn([bodies, receivers]).some((code) =>
      code.kind === "sent"
        ? model.networks[code.message.network]!.overflow === "bound"
        : code.kind === "enabled" || code.kind === "urgent",
    );
  return { afterBound: action.bound !== undefined, afterBranch: blocksAfterCut, needsChange, omitsSends };
}

/** How code may end early. */
interface Stops {
  readonly blocks: boolean;
  /** Whether a bound may cut it at a place from which a trial can go on. It cannot without a `fresh` value. */
  readonly cuts: boolean;
  readonly blocksAfterCut: boolean;
}

const passes: Stops = { blocks: false, cuts: false, blocksAfterCut: false };

const inAlternatives = (all: readonly Stops[]): Stops => ({
  blocks: all.some((one) => one.blocks),
  cuts: all.some((one) => one.cuts),
  blocksAfterCut: all.some((one) => one.blocksAfterCut),
});

const inSequence = (all: readonly Stops[]): Stops =>
  all.reduce(
    (first, next) => inAlternatives([first, next, { ...passes, blocksAfterCut: first.cuts && next.blocks }]),
    passes,
  );

function isNeverEmpty(domain: Expr): boolean {
  if (domain.kind === "domain") return cardinality(domain.of) > 0;
  if (domain.kind !== "range" || domain.low.kind !== "literal" || domain.high.kind !== "literal") return false;
  return domain.low.value <= domain.high.value;
}

function stopFinder({ networks, sizes }: Model): (block: readonly Stmt[]) => Stops {
  const known = new Map<readonly Stmt[], Stops>();
  const ofBlock = (block: readonly Stmt[]): Stops =>
    cached(known, block, () => inSequence(block.map((statement, at) => ofStatement(statement, block[at - 1]))));
  const ofStatement = (statement: Stmt, previous: Stmt | undefined): Stops => {
    switch (statement.kind) {
      case "require":
        return { ...passes, blocks: !statement.cuts };
      case "send": {
        const { overflow, capacity } = networks[statement.message.network]!;
        const isLimited = capacity !== undefined;
        return { ...passes, blocks: isLimited && overflow === "block", cuts: isLimited && overflow === "bound" };
      }
      case "pick": {
        const isFresh = previous?.kind === "require" && previous.cuts === true;
        // In a proof, the same domain may be empty at another size.
        const hasChoice = !sizes && !statement.where && statement.binders.every(({ domain }) => isNeverEmpty(domain));
        return inSequence([{ ...passes, blocks: !isFresh && !hasChoice }, ofBlock(statement.body)]);
      }
      case "call":
        return ofBlock(statement.procedure.body);
      case "for":
        return inSequence([ofBlock(statement.body), ofBlock(statement.body)]);
      default:
        return inAlternatives(blocksOf(statement).map(ofBlock));
    }
  };
  return ofBlock;
}
