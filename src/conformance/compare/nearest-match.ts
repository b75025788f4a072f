/** Finds the model steps that come closest to a step of the code that the model does not allow. */
import { cached } from "../../base/support/index.ts";
import { equal, type State, type Step } from "../../checker/interpreter/index.ts";
import { type Blame, blameMessage, blameVariable } from "./blame.ts";
import { comparedFields } from "./code/compared-fields.ts";
import type { CodeNode, StepEffects } from "./code/node.ts";
import { looseMatchOf } from "./loose-match.ts";
import type { Explained } from "./model/adversary.ts";
import type { NamedRequest } from "./model/request-status.ts";
import type { Disagreement, ModelSide, Opening } from "./product/model-side.ts";
import type { ProductState } from "./product/product-state.ts";
import { requestedPaths } from "./requested-result.ts";
import { type CodeEvent, changesOfModel } from "./trace-rows.ts";

export interface Nearest {
  readonly steps: readonly Step[];
  readonly differences: readonly Disagreement[];
  readonly changes: readonly string[];
  /** The statement responsible for the first difference. */
  readonly blame: Blame | undefined;
  /** Other steps that are just as near, but differ from the code in other things. */
  readonly tied?: Nearest | undefined;
}

interface Candidate {
  readonly model: ModelSide;
  readonly before: State;
  readonly effects: StepEffects;
  readonly explained: Explained;
  readonly differences: readonly Disagreement[];
  /** The sum of the weights of the differences. */
  readonly weight: number;
  /** The number of messages that only the model sends, in actions that explain no variable. */
  readonly invented: number;
  /** Whether the model sends a message of each type that the code sends. */
  readonly hasSameTypes: boolean;
  /** Compared lexicographically; lower is closer. */
  readonly rank: readonly number[];
}

const known = new WeakMap<CodeEvent, { readonly nearest: Nearest | undefined }>();

/**
 * Returns the model steps that differ least from the code's step. The model with larger bounds is used if it
 * removes a difference, so that a value that is merely out of bounds is not reported as a difference.
 */
export const nearestTo = (event: CodeEvent, from: ProductState, model: ModelSide): Nearest | undefined =>
  cached(known, event, () => ({ nearest: findNearest(event, from, model) })).nearest;

/** Returns the request of a step if it is to be compared with the requested action alone. */
export function comparedRequestOf(event: CodeEvent, from: ProductState, model: ModelSide): NamedRequest | undefined {
  const { node, input, opening, effects } = event;
  const request = opening || effects?.interrupted ? undefined : node.requests.namedBy(input);
  return request && (node.requests.isExact || looseMatchOf(event, from, model)) ? request : undefined;
}

function findNearest(event: CodeEvent, from: ProductState, model: ModelSide): Nearest | undefined {
  const { node, input, opening, effects } = event;
  const { states } = from;
  if (!effects) return undefined;
  const request = comparedRequestOf(event, from, model);
  const within = candidatesOf(model, states, node, opening, effects, request);
  const bounded = closest(within);
  const isCut = !within.some(({ explained }) => explained.steps[0]?.label.action.name === input.type);
  const beyond =
    model.larger?.().withRoom((larger) => {
      const adopted = states.map((state) => larger.adopted(state, model.machine));
      return candidatesOf(
        larger,
        adopted,
        node,
        larger.adoptedOpening(opening),
        larger.adoptedEffects(node, effects),
        request,
      );
    }) ?? [];
  const isBetter = (one: Candidate) =>
    !bounded ||
    (hasFewerDifferences(one, bounded) && !writesWrongValue(one, node)) ||
    (isCut && isCutActionOf(input.type, one, bounded));
  const better = beyond.filter((one) => one.differences.length > 0 && isBetter(one));
  const best = closest(better) ?? bounded;
  if (!best) return undefined;
  const tied = closest((better.length > 0 ? better : within).filter((one) => isTied(one, best)));
  if (!tied) return nearestOf(best, node);
  const [first, second] = isMoreDirect(tied, best) ? [tied, best] : [best, tied];
  return { ...nearestOf(first, node), tied: nearestOf(second, node) };
}

function nearestOf(candidate: Candidate, node: CodeNode): Nearest {
  const { model, before, explained, differences } = candidate;
  const changes = changesOfModel(model.machine, before, explained.state);
  return { steps: explained.steps, differences, changes, blame: blameOf(candidate, node) };
}

/** Whether `one` takes a step, differs from the code as much as `best` but in other things, and invents no more messages. */
const isTied = (one: Candidate, best: Candidate): boolean =>
  one.explained.steps.length > 0 &&
  one.weight === best.weight &&
  one.invented <= best.invented &&
  one.differences.every(({ what }) => !best.differences.some((difference) => difference.what === what));

/**
 * Whether `one` differs only in the fields or receivers of its messages, and needs fewer actions than `other`. Suppose
 * that a server stores a value and replies with a wrong one. A permissive model can reproduce that reply, by ignoring the
 * request and then sending an unrelated message. But the handler alone, with another reply, is the likelier intent.
 */
const isMoreDirect = (one: Candidate, other: Candidate): boolean =>
  one.differences.every(({ variable, isParameter }) => !variable && !isParameter) &&
  one.hasSameTypes &&
  one.explained.steps.length < other.explained.steps.length;

const closest = (candidates: readonly Candidate[]): Candidate | undefined =>
  candidates.toSorted(({ rank: one }, { rank: other }) =>
    one.reduce((by, value, at) => by || value - other[at]!, 0),
  )[0];

/** Whether `one` takes the action that the input names, and removes every difference of a path that takes no step. */
const isCutActionOf = (inputType: string, one: Candidate, bounded: Candidate): boolean =>
  bounded.explained.steps.length === 0 &&
  one.explained.steps[0]?.label.action.name === inputType &&
  one.differences.every(({ what }) => !bounded.differences.some((difference) => difference.what === what));

/** Whether `one` lacks a difference of `other` and has no further one. */
const hasFewerDifferences = ({ differences: one }: Candidate, { differences: other }: Candidate): boolean =>
  one.length < other.length && one.every(({ what }) => other.some((difference) => difference.what === what));

/** Whether an action other than a handler changes a variable that then differs. Larger bounds allow many such paths. */
function writesWrongValue({ model, before, explained: { steps }, differences }: Candidate, node: CodeNode): boolean {
  const wrong = comparedFields(model.machine.model, node).filter(({ variable }) =>
    differences.some((difference) => difference.variable === variable),
  );
  return steps.some(({ label, target }, at) => {
    const from = steps[at - 1]?.target ?? before;
    return (
      !label.envelope &&
      wrong.some(({ variable, owner }) => !equal(from.get(variable, owner), target.get(variable, owner)))
    );
  });
}

function candidatesOf(
  model: ModelSide,
  states: readonly State[],
  node: CodeNode,
  opening: Opening,
  effects: StepEffects,
  request: NamedRequest | undefined,
): Candidate[] {
  const expected = model.expected(states[0]!, opening, effects);
  const { textOf } = model.inFlightMessages;
  const fields = comparedFields(model.machine.model, node);
  const paths = request
    ? requestedPaths(model, states, node, request)
    : model.nearMisses(states, node, opening, effects);
  return paths.flatMap((path) => {
    const before = path.origin ?? states[0]!;
    const sent = path.steps.flatMap((step) => step.sent.map(({ envelope }) => envelope));
    const hasCounterpart = (list: typeof effects.sent) => (one: (typeof sent)[number]) =>
      list.some(({ message, to }) => message.id === one.message.id && to === one.to);
    // A message that the code lacks may be the bug, but not if the step that sends it explains no variable.
    const isPointless = ({ target, label }: Step, at: number) =>
      !label.envelope &&
      !fields.some(({ variable, owner }, index) => {
        const [old, now] = [path.steps[at - 1]?.target ?? before, target].map((state) => state.get(variable, owner));
        return !equal(old!, now!) && equal(now!, effects.after.shown[index] ?? old!);
      });
    const inventedIn = (steps: readonly Step[]) => {
      const left = [...effects.sent];
      return steps
        .flatMap((step) => step.sent)
        .filter(({ envelope }) => {
          const at = left.findIndex((other) => hasCounterpart([other])(envelope));
          if (at >= 0) left.splice(at, 1);
          return at < 0;
        }).length;
    };
    const texts = sent.map(textOf);
    const invented = inventedIn(path.steps.filter(isPointless));
    const hasSameTypes = effects.sent.every(({ message }) => sent.some((one) => one.message.id === message.id));
    const rest = [
      invented,
      effects.sent.filter((one) => !texts.includes(textOf(one))).length,
      effects.sent.filter((one) => !hasCounterpart(sent)(one)).length,
      // A crash resets volatile variables, so prefer the steps that had the code's values before it.
      effects.interrupted ? [...model.differences(path, node, effects)].length : 0,
      // Any action explains more than none, and a longer path has come closer to the code's values.
      -path.steps.length,
    ];
    return (effects.interrupted ? model.crash(path, node) : [path]).flatMap((explained) => {
      // Messages that a crash prevented may be delayed or lost, so report differences in the state first.
      const own = effects.interrupted ? [...model.differences(explained, node, effects)] : [];
      const differences = own.length > 0 ? own : [...model.differences(explained, node, effects, expected)];
      const weight = differences.reduce((sum, one) => sum + weightOf(one), 0);
      const rank = [weight, ...rest];
      return weight === 0
        ? []
        : [{ model, before, effects, explained, differences, weight, invented, hasSameTypes, rank }];
    });
  });
}

/** A difference that exists only on disk weighs least. One in a timer wins a tie with one in a variable or a message. */
const weightOf = ({ isOnDisk, variable }: Disagreement): number => (isOnDisk ? 1 : variable?.role === "timer" ? 9 : 10);

function blameOf(
  { model, before, effects, explained: { steps }, differences }: Candidate,
  node: CodeNode,
): Blame | undefined {
  const { variable, isParameter } = differences[0]!;
  const own = steps.filter(({ label }) => label.action.kind !== "crash");
  if (variable) {
    const at = comparedFields(model.machine.model, node).findIndex((field) => field.variable === variable);
    return blameVariable(model.machine, before, own, variable, effects.after.shown[at]);
  }
  if (isParameter) return undefined;
  const { textOf } = model.inFlightMessages;
  return blameMessage(
    model.machine,
    before,
    own,
    (one) => !effects.sent.some((other) => textOf(other) === textOf(one)),
  );
}
