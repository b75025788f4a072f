/** Decides from the text of a model where "this state has a step" needs more than a guard that holds. */
import { cached } from "../../../base/support/index.ts";
import { handshakeReceiversOf } from "../model/handshakes.ts";
import type { Action, Model, Stmt } from "../model/model.ts";
import { blocksOf } from "../model/parts.ts";
import { allCodeIn } from "../model/traversal.ts";
import { mayBlock, sliceBodies, testsFresh } from "./trial-slices.ts";

/** False for a model with `terminal when True`. */
export const canDeadlock = ({ terminal }: Pick<Model, "terminal">): boolean =>
  !terminal.some((formula) => formula.kind === "literal" && formula.value);

/** Whether the action receives from a `network set`. The message stays, so the step may change nothing. */
export const redelivers = ({ networks }: Pick<Model, "networks">, { receives }: Action): boolean =>
  receives !== undefined && networks[receives.message.network]!.discipline === "set";

/**
 * A step counts as cut only if its body would not block. A *trial* finds that out: it runs slices of the body without the
 * bounds, and discards the effects. If every branch of some slice blocks, the instance is disabled. A branch that fails
 * or is cut does not block: the slice needs a value that the model has no room for.
 */
export interface CutTrial {
  /** Whether a trial is needed if the `bound` is false. */
  readonly afterBound: boolean;
  /** Whether one is needed if a full network, `fresh`, or the `bound` of the receiver of a handshake cuts a branch. */
  readonly afterBranch: boolean;
  readonly slices: readonly TrialSlice[];
  /**
   * For a redelivery with a `bound`: the slice with all effects but those on ghosts. The step is not cut either if this
   * changes nothing, but `enabled` still counts it.
   */
  readonly effects?: TrialSlice | undefined;
}

/** What a trial runs in place of the bodies of the action and of the receivers of its handshake. */
export type TrialSlice = ReadonlyMap<Action, readonly Stmt[]>;

const noTrial: CutTrial = { afterBound: false, afterBranch: false, slices: [] };
const trials = new WeakMap<Model, Map<Action, CutTrial>>();

export function cutTrialOf(model: Model, action: Action): CutTrial {
  return cached(
    cached(trials, model, () => new Map<Action, CutTrial>()),
    action,
    () => planTrial(model, action),
  );
}

/** The kinds of actions that run the model's own code. `on restart` is part of a `restart`, or of the `crash` of a `fault restart`. */
const triedKinds: readonly Action["kind"][] = ["action", "step", "handler", "restart", "crash"];

function planTrial(model: Model, action: Action): CutTrial {
  if (!triedKinds.includes(action.kind)) return noTrial;
  const receivers = handshakeReceiversOf(model, action).flatMap(({ handlers }) => handlers);
  const bodies = [action, ...receivers].map(({ body }) => body);
  const stopsOf = stopFinder(model);
  const received = receivers.map(({ bound, body }) => inSequence([{ ...passes, cuts: !!bound }, stopsOf(body)]));
  const handshake = receivers.length > 0 ? [{ ...passes, blocks: true }, inAlternatives(received)] : [];
  const { blocks, blocksAfterCut } = inSequence([stopsOf(action.body), ...handshake]);
  const needsChange = action.bound !== undefined && redelivers(model, action);
  if (!(blocks && action.bound) && !blocksAfterCut && !needsChange) return noTrial;
  // A sample of a range cannot show that every branch blocks.
  const isSampled = allCodeIn(bodies).some(
    (code) => code.kind === "pick" && code.binders.some(({ local }) => model.sampling?.samplers.has(local.id)),
  );
  if (isSampled) return noTrial;
  const state = [...model.variables.filter(({ storage }) => storage !== "ghost"), ...model.messages];
  return {
    afterBound: action.bound !== undefined,
    afterBranch: blocksAfterCut,
    slices: blocks ? blockingSlices(model, action, receivers) : [],
    effects: needsChange ? sliceBodies(model, action, receivers, () => true, state) : undefined,
  };
}

/**
 * The slice of all statements that may block. If only some of them depend on effects of the step, a second slice has the
 * others. In `pick j in fresh(Id); pick w in idle; require j > 1`, it finds `idle` empty although no `j` is left.
 */
function blockingSlices(model: Model, action: Action, receivers: readonly Action[]): readonly TrialSlice[] {
  const sliceOf = (isWanted: (statement: Stmt) => boolean) => sliceBodies(model, action, receivers, isWanted);
  const blockers = new Set<Stmt>();
  const whole = sliceOf((statement) => !!blockers.add(statement));
  // The slice has a copy of a send, with the same span.
  const hasEffect = (slice: TrialSlice, apartFrom?: Stmt): boolean =>
    allCodeIn([...slice.values()]).some(
      (code) =>
        code.kind === "assign" ||
        (code.kind === "send" && code.span !== apartFrom?.span) ||
        (code.kind === "require" && code.cuts),
    );
  if (blockers.size < 2 || !hasEffect(whole)) return [whole];
  const independent = [...blockers].filter(
    (one) =>
      !hasEffect(
        sliceOf((other) => other === one),
        one,
      ),
  );
  const isPart = independent.length > 0 && independent.length < blockers.size;
  return isPart ? [sliceOf((statement) => independent.includes(statement)), whole] : [whole];
}

/** Whether each instance that passes the guard takes a step, fails or is cut. */
export const neverBlocks = (model: Model, { body }: Action): boolean => !stopFinder(model)(body).blocks;

/** How code may end early. */
interface Stops {
  readonly blocks: boolean;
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

function stopFinder(model: Model): (block: readonly Stmt[]) => Stops {
  const known = new Map<readonly Stmt[], Stops>();
  const ofBlock = (block: readonly Stmt[]): Stops =>
    cached(known, block, () => inSequence(block.map((statement, at) => ofStatement(statement, block[at - 1]))));
  const ofStatement = (statement: Stmt, previous: Stmt | undefined): Stops => {
    const own = { ...passes, blocks: mayBlock(model, statement, previous) };
    switch (statement.kind) {
      case "require":
        return { ...own, cuts: testsFresh(statement) };
      case "send": {
        const { overflow, capacity } = model.networks[statement.message.network]!;
        return { ...own, cuts: capacity !== undefined && overflow === "bound" };
      }
      case "pick":
        return inSequence([own, ofBlock(statement.body)]);
      case "call":
        return ofBlock(statement.procedure.body);
      case "for":
        return inSequence([ofBlock(statement.body), ofBlock(statement.body)]);
      default:
        // Any other statement stops only in one of its blocks.
        return inAlternatives(blocksOf(statement).map(ofBlock));
    }
  };
  return ofBlock;
}
