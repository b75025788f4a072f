/**
 * The rule that a request is matched with its own action: first, once, with its arguments, and not undone by the rest
 * of the match. It is a nondeterministic automaton that reads a path. Handlers may occur anywhere, and so may hidden
 * steps other than requests that nobody has made.
 *
 * Without it, a comparison would check only reachability: shipping an unpaid order is `pay, ship`. Allowing exactly one
 * action would reject most protocols, whose nodes follow a request with actions of their own. Add no further cases to
 * the inference of requests. Code that needs a tighter check uses `exact-rule.ts`, which cannot be the default, because
 * protocols decline enabled requests.
 */
import { equal, type State, type Step } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import { summaryOf } from "./action-summary.ts";
import type { Row } from "./parameters.ts";
import { hasDataParameter, isForPeer } from "./request-fields.ts";
import { declarationOf, isNamedBy, nextInSequence, type Sequences, sequencesFor } from "./sequences.ts";
import type { TargetValue } from "./target-value.ts";
import { isMixtureOf, isUndone } from "./value-parts.ts";

/** Who may start an action: only a client, only the node itself, or either as far as is known. */
type Initiator = "client" | "node" | "unknown";

/** What is known about the input of a step. */
export interface StepInput {
  readonly type: string;
  /** Absent if the input requests nothing, as for a message. */
  readonly request?: {
    /** The name of its action. If that is unknown, the first action of a match counts as its own. */
    readonly action: string | undefined;
    /** Set if the request is not named after an action. */
    readonly isGuessed?: boolean;
    /** Returns the request's values for the action's parameters, or the name of one whose value has the wrong type. */
    argumentsOf(action: Action): Row | string;
    /** If the input may continue any of several open requests: whether a step contradicts them. */
    excludes?(step: Step): boolean;
  };
  initiatorOf(step: Step): Initiator;
  /** Whether a step may be a client's request although no client has sent this input. The verdict names such a match. */
  isDoubtful?(step: Step): boolean;
  /** Whether only a client may ask for this hidden step, and none has. It then counts as visible. */
  isUnrequested?(step: Step): boolean;
}

export interface RequestSettings {
  readonly sequences: Sequences;
  /** Hears of each path that breaks the rule. */
  onBreach?(describe: () => LooseMatch): void;
}

/** A match that breaks the rule. */
export interface LooseMatch {
  readonly steps: readonly Step[];
  readonly why: string;
  /** The entry of `sequences` that would allow it. */
  readonly declaration: readonly string[];
}

/** A state of the automaton. */
export type Position =
  /** The request's action is still to come. */
  | { readonly kind: "start" }
  /** The same, but the match may also end without it. Only the exact rule has this position. */
  | { readonly kind: "optional" }
  /** The step ends without the changes of `own` to the targets with these indexes, which urgent actions must explain. */
  | { readonly kind: "undone"; readonly own: string; readonly targets: readonly number[] }
  /** `effect` tells what remains of the request's action, `own`, at the end of the step. */
  | { readonly kind: "rest"; readonly own?: string; readonly effect: "kept" | "overwritten" | "none" }
  | { readonly kind: "declared"; readonly index: number; readonly count: number };

/** An automaton that restricts the paths of a search. */
export interface MatchRule
  extends Pick<RequestRule, "rejects" | "positionsAfter" | "next" | "accepts" | "isOrderFree" | "needs">,
    Partial<Pick<RequestRule, "narrowsLargeSearch">> {
  /** Whether it directs the search from the start. */
  readonly isExact?: boolean;
}

const start: Position = { kind: "start" };
const unrequested: Position = { kind: "rest", effect: "kept" };

/** Whether the model says that a node takes the action by itself. */
const isSpontaneous = ({ kind, urgent }: Action): boolean => kind !== "action" || urgent;

/**
 * Returns who may start an action that is not the input's own. `listed` has the actions of the clients' requests, if the
 * code lists its inputs. Otherwise any action may be requested, and `isServed` tells whether the code would act on that.
 */
export function initiatorOf(
  action: Action,
  request: StepInput["request"],
  listed: readonly string[] | undefined,
  isServed: () => boolean,
): Initiator {
  if (listed?.includes(action.name)) return "client";
  if (isSpontaneous(action)) return "node";
  if (request?.isGuessed) return hasDataParameter(action) ? "client" : "unknown";
  if (listed) return request?.action === undefined ? "unknown" : "node";
  const isLikeRequest = hasDataParameter(action) || (request && summaryOf(action).sends.length === 0);
  return isLikeRequest && isServed() ? "client" : "unknown";
}

const hasArguments = (given: Row | string): boolean => typeof given === "string" || given.size > 0;

export class RequestRule {
  /**
   * Whether the rule directs a search that has grown large, before any path has broken it. It excludes few paths if the
   * input is no request, and `onBreach` would not hear of the paths that it excludes.
   */
  readonly narrowsLargeSearch: boolean;
  readonly #onBreach: RequestSettings["onBreach"];
  readonly #input: StepInput;
  readonly #sequences: Sequences;
  readonly #allSequences: Sequences;
  readonly #targets: readonly TargetValue[];
  readonly #isInterrupted: boolean;

  /** If a crash interrupts the step, the beginning of a declared sequence is enough. */
  constructor(input: StepInput, settings: RequestSettings, targets: readonly TargetValue[], isInterrupted: boolean) {
    this.narrowsLargeSearch = input.request !== undefined && !settings.onBreach;
    this.#onBreach = settings.onBreach;
    this.#input = input;
    this.#sequences = sequencesFor(settings.sequences, input.type);
    this.#allSequences = settings.sequences;
    this.#targets = targets;
    this.#isInterrupted = isInterrupted;
  }

  /** Whether a complete path breaks the rule. */
  rejects(steps: readonly Step[], origin: State): boolean {
    if (this.accepts(this.positionsAfter(steps, origin))) return false;
    this.#onBreach?.(() => this.looseMatchOf(steps, origin)!);
    return true;
  }

  /** Returns the positions after the first steps of a path. There are none if they break the rule. */
  positionsAfter(steps: readonly Step[], origin: State): readonly Position[] {
    const declared = this.#sequences.map((_items, index): Position => ({ kind: "declared", index, count: 0 }));
    return steps.reduce<readonly Position[]>(
      (positions, step, at) => this.next(positions, step, steps[at - 1]?.target ?? origin),
      [this.#input.request ? start : unrequested, ...declared],
    );
  }

  next(positions: readonly Position[], step: Step, before: State): readonly Position[] {
    const next = positions.flatMap((position) => this.#next(position, step, before));
    const allowed = next.filter((one) => typeof one !== "string");
    return allowed.length < 2 ? allowed : [...new Map(allowed.map((one) => [JSON.stringify(one), one])).values()];
  }

  accepts = (positions: readonly Position[]): boolean =>
    positions.some((one) =>
      one.kind === "declared" ? this.#isInterrupted || this.#isFinished(one) : one.kind !== "undone",
    );

  /** Whether the order of further steps makes no difference to the rule. */
  isOrderFree = (positions: readonly Position[]): boolean =>
    positions.every((one) => one.kind === "rest" || this.#isFinished(one));

  /** Whether the rule may need an action even if nothing that the code did depends on it. */
  needs = (positions: readonly Position[], action: Action): boolean =>
    positions.some((one) =>
      one.kind === "declared"
        ? this.#sequences[one.index]!.slice(one.count).some((item) => isNamedBy(item, action))
        : one.kind === "start" && action.name === this.#input.request!.action,
    );

  /** Says why a path needs a declaration. Undefined if it needs none. */
  looseMatchOf(steps: readonly Step[], origin: State): LooseMatch | undefined {
    let positions = [this.#input.request ? start : unrequested];
    for (const [at, step] of steps.entries()) {
      const next = positions.flatMap((position) => this.#next(position, step, steps[at - 1]?.target ?? origin));
      positions = next.filter((one) => typeof one !== "string");
      if (positions.length > 0) continue;
      const first = steps.find((one, index) => this.#isVisible(one, steps[index - 1]?.target ?? origin));
      const wrong = steps.find((one) => this.#undeclaredArguments(one, one === first));
      return wrong
        ? {
            steps,
            why: this.#argumentProblem(wrong)!,
            declaration: [`${this.#input.type}:`, wrong.label.action.name],
          }
        : { steps, why: next.at(-1) as string, declaration: this.#declarationFor(steps, origin) };
    }
    return undefined;
  }

  /**
   * Whether a step takes the request's action with other arguments, and no entry allows that. Only an entry that
   * consists of this action alone does, so that declaring further actions does not end the comparison of arguments.
   */
  #undeclaredArguments(step: Step, isFirst: boolean): boolean {
    const { request } = this.#input;
    const { action } = step.label;
    if (!request || action.receives || !(request.action === undefined ? isFirst : request.action === action.name))
      return false;
    const isAlone = ([item, ...others]: readonly string[]): boolean =>
      others.length === 0 && isNamedBy(item, action) && !item!.endsWith("+");
    return !this.#sequences.some(isAlone) && this.#argumentProblem(step) !== undefined;
  }

  /** Says how the parameters of a step differ from the request's arguments. Undefined if they agree. */
  #argumentProblem({ label: { action, parameters } }: Step): string | undefined {
    const given = this.#input.request!.argumentsOf(action);
    if (typeof given === "string") return `the request's \`${given}\` is not of the type that ${action.name} takes`;
    const other = parameters.find(({ name, value }) => !equal(given.get(name) ?? value, value));
    return other && `${action.name} is taken with another \`${other.name}\` than the request has`;
  }

  /** Returns the entry of `sequences` that allows a path for this type of input. */
  #declarationFor(steps: readonly Step[], origin: State, isIncluded?: (step: Step) => boolean): readonly string[] {
    const { type, request } = this.#input;
    const listed = steps.filter(
      (step, at) =>
        step.label.action.name === request?.action ||
        isIncluded?.(step) ||
        this.#isVisible(step, steps[at - 1]?.target ?? origin),
    );
    const actions = listed.map(({ label }) => label.action);
    return [`${type}:`, ...declarationOf(actions, ({ name }) => name, 1)];
  }

  /** Returns such an entry if the input's name does not imply the path, and no declaration covers it. */
  undeclaredSequenceOf(steps: readonly Step[], origin: State): readonly string[] | undefined {
    const { request, isDoubtful } = this.#input;
    const isAssumed =
      request?.isGuessed ||
      steps.some(
        (step, at) => isDoubtful && this.#isVisible(step, steps[at - 1]?.target ?? origin) && isDoubtful(step),
      );
    if (!isAssumed && (steps.length < 2 || !request)) return undefined;
    if (this.positionsAfter(steps, origin).some((one) => this.#isFinished(one))) return undefined;
    // A hidden action with an id may be a request that was never made.
    const items = this.#declarationFor(
      steps,
      origin,
      ({ label }) => !isSpontaneous(label.action) && hasDataParameter(label.action),
    );
    return items.length > (isAssumed ? 1 : 2) || items[1]?.endsWith("+") ? items : undefined;
  }

  #isFinished(position: Position): boolean {
    return position.kind === "declared" && position.count === this.#sequences[position.index]!.length;
  }

  /** Returns the positions after a step. A string is the reason why a way to read the step is not allowed. */
  #next(position: Position, step: Step, before: State): readonly (Position | string)[] {
    const { action } = step.label;
    const isVisible = this.#isVisible(step, before);
    if (position.kind === "declared") {
      if (this.#isFinished(position) && this.#input.initiatorOf(step) === "node") return [position];
      const counts = nextInSequence(this.#sequences[position.index]!, position.count, action, isVisible);
      if (counts.length > 0 && this.#undeclaredArguments(step, isVisible && position.count === 0)) return [];
      return counts.map((count) => ({ ...position, count }));
    }
    if (position.kind === "undone") return [this.#afterUndoing(position, step, before)];
    if (position.kind !== "rest") {
      // The actions that follow a held message need not belong to the request.
      if (action.receives) return [start, unrequested];
      const own = this.#input.request!.action;
      if (action.name === own) return [this.#afterOwn(step, before)];
      if (own === undefined && isVisible) return [this.#afterFirst(step, before)];
      // A crash may hide the effect of the request's action.
      if (own === undefined && this.#isInterrupted) return [start, this.#afterFirst(step, before)];
      return [isVisible ? `the match begins with ${action.name}, but the request is for ${own}` : start];
    }
    const { own, effect } = position;
    if (action.name === own) {
      const isBroadcast = isForPeer(action) && !hasArguments(this.#input.request!.argumentsOf(action));
      return [isBroadcast ? position : `one request takes ${own} more than once`];
    }
    const initiator = isVisible ? this.#input.initiatorOf(step) : "node";
    if (initiator === "client") return [`${action.name} counts as a client's request, but no client has asked for it`];
    if (initiator === "node" || effect === "kept") return [position];
    if (summaryOf(action).writes.size === 0 && !hasDataParameter(action)) return [position];
    return [effect === "none" ? `${own} has no effect, unlike ${action.name}` : `the effect of ${own} is overwritten`];
  }

  /** An urgent action may use up the effect of a request, as when it launches the job that was just queued. */
  #afterUndoing(position: Position & { readonly kind: "undone" }, step: Step, before: State): Position | string {
    const { own } = position;
    const { action } = step.label;
    const targets = position.targets.filter((at) => {
      const { variable, owner } = this.#targets[at]!;
      return equal(before.get(variable, owner), step.target.get(variable, owner));
    });
    const isHidden = targets.length === position.targets.length && !this.#isVisible(step, before);
    if (action.name === own || !(isHidden || (action.urgent && this.#input.initiatorOf(step) === "node")))
      return `the effect of ${own} is undone`;
    return targets.length > 0 ? { ...position, targets } : { kind: "rest", own, effect: "overwritten" };
  }

  /** The first action of a request with another name is not its own if the node chooses it, or chooses its peer. */
  #afterFirst(step: Step, before: State): Position | string {
    const { action } = step.label;
    if (this.#input.request!.excludes?.(step)) return `no open request asks for ${action.name} with these arguments`;
    const given = this.#input.request!.argumentsOf(action);
    return !hasArguments(given) && (isForPeer(action) || isSpontaneous(action))
      ? unrequested
      : this.#afterOwn(step, before);
  }

  #afterOwn(step: Step, before: State): Position | string {
    const problem = this.#argumentProblem(step);
    if (problem !== undefined) return problem;
    const { label, target, sent } = step;
    const { action } = label;
    const own = action.name;
    const changes = this.#targets
      .map(({ variable, owner, value }) => [target.get(variable, owner), before.get(variable, owner), value] as const)
      .filter(([value, old]) => !equal(value, old));
    if (changes.length + sent.length === 0 && !changesState(action, before, target))
      return { kind: "rest", own, effect: "none" };
    if (changes.every((values) => isMixtureOf(...values))) return { kind: "rest", own, effect: "kept" };
    if (sent.length === 0 && changes.every((values) => isUndone(...values))) {
      const targets = this.#targets.flatMap(({ variable, owner }, at) =>
        equal(target.get(variable, owner), before.get(variable, owner)) ? [] : at,
      );
      return { kind: "undone", own, targets };
    }
    return { kind: "rest", own, effect: "overwritten" };
  }

  /** An earlier input may have asked for an action that `sequences` declares. */
  #isUnrequested(step: Step): boolean {
    const isDeclared = (items: readonly string[]) => items.some((item) => isNamedBy(item, step.label.action));
    return this.#input.isUnrequested?.(step) === true && !this.#allSequences.some(isDeclared);
  }

  /** Whether a step is an action that sends a message, sets a timer, changes a compared variable or is unrequested. */
  #isVisible(step: Step, before: State): boolean {
    const { label, target, sent } = step;
    const { action } = label;
    return (
      (action.kind === "action" || action.kind === "step") &&
      (sent.length > 0 ||
        this.#targets.some(({ variable, owner }) => !equal(before.get(variable, owner), target.get(variable, owner))) ||
        [...summaryOf(action).writes.keys()].some(({ role }) => role === "timer") ||
        this.#isUnrequested(step))
    );
  }
}

const changesState = (action: Action, before: State, after: State): boolean =>
  [...summaryOf(action).writes.keys()].some((variable) =>
    (variable.process?.members ?? [undefined]).some(
      (owner) => !equal(before.get(variable, owner), after.get(variable, owner)),
    ),
  );
