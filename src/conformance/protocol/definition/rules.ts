/**
 * The `rules` helper: builds a `step` function from one handler per input type. A handler records its effects on a
 * `Turn`, so it reads like imperative pseudocode while `step` stays pure.
 */
import { tagOf } from "../../../base/support/index.ts";
import type {
  DiskOf,
  Extensions,
  InputOf,
  Kind,
  NodeContext,
  OneOrMany,
  SendOf,
  StateOf,
  Step,
  StepInputOf,
  TimerOf,
  Untyped,
} from "./process.ts";

/** A handler for each input type. An input that has no handler is ignored. */
export type Rules<K extends Kind = Untyped, O extends Extensions = object> = {
  readonly [T in InputOf<K, O>["type"]]?: (turn: Turn<K, O>, input: OfType<StepInputOf<K, O>, T>) => void;
};

/**
 * Records the effects of one handler, in program order. Its functions may be destructured, as in
 * `({ state, send }) => …`, and throw if they are called after the handler has returned.
 */
export interface Turn<K extends Kind = Untyped, O extends Extensions = object> {
  /** The in-memory state, including the updates made so far. */
  readonly state: StateOf<K, O>;
  readonly me: NodeContext<K>;
  /** Replaces fields of the in-memory state. */
  readonly update: (changes: Partial<StateOf<K, O>>) => void;
  /** Replaces fields on the disk. Consecutive writes with no `send` between them form one atomic write. */
  readonly store: (fields: Partial<DiskOf<K, O>>) => void;
  /** Replaces fields both in memory and on the disk, like `update` followed by `store`. */
  readonly keep: (changes: Partial<DiskOf<K, O>>) => void;
  /** Appends items to lists on the disk. */
  readonly append: (items: NonNullable<Step<K, O>["append"]>) => void;
  /** Sends messages to nodes or clients. */
  readonly send: (...messages: readonly SendOf<K, O>[]) => void;
  /** Sets or cancels timers. */
  readonly later: (...timers: readonly TimerOf<InputOf<K, O>>[]) => void;
  /** Names the model action that this step corresponds to, for logs. */
  readonly action: (name: K["actions"]) => void;
}

/** The members of the input union `I` whose `type` includes `T`. */
type OfType<I, T> = I extends { readonly type: infer N } ? (T extends N ? I & { readonly type: T } : never) : never;

/** The type of a `Process`'s `step` function. */
type StepOf<K extends Kind, O extends Extensions> = (
  state: StateOf<K, O>,
  input: StepInputOf<K, O>,
  me: NodeContext<K>,
) => OneOrMany<Step<K, O>> | undefined;

/**
 * Builds a `step` function from one handler per input type. Each handler receives a {@link Turn}, on which it records
 * its effects. Handlers must be synchronous: the step throws if one is `async` or a generator.
 *
 * @example
 * const step = rules({
 *   Increment({ state, keep, send }, { from }) {
 *     keep({ count: state.count + 1 });
 *     send({ type: "Done", to: from });
 *   },
 * });
 */
export function rules<K extends Kind = Untyped, O extends Extensions = object>(table: Rules<K, O>): StepOf<K, O> {
  const known = new Map<string, unknown>(Object.entries(table));
  const step: StepOf<K, O> = (state, input, me) => {
    const { type } = input as InputOf<K, O>;
    const rule = known.get(type) as ((turn: Turn<K, O>, input: StepInputOf<K, O>) => void) | undefined;
    if (!rule) return undefined;
    // An async rule is not started, because nothing could stop what it does after its first `await`.
    if (Symbol.toStringTag in Object(rule)) throw notSynchronous(type, rule);
    const collector = new EffectCollector<K, O>(state, type);
    let result: unknown;
    try {
      result = rule(turnOf(collector, me), input);
    } finally {
      collector.isClosed = true;
    }
    if (isDeferred(result)) {
      collector.asyncError = notSynchronous(type, result);
      throw collector.asyncError;
    }
    return collector.steps();
  };
  return Object.defineProperty(step, ruleNames, { value: Object.freeze([...known.keys()]) });
}

/** The definition may come from another copy of this package, so the symbol is a global one. */
const ruleNames = Symbol.for("lockstep.rules");

/** Returns the input types that a `step` from `rules` handles. Any other function has none. */
export const ruleNamesOf = (step: object): readonly string[] => Reflect.get(step, ruleNames) ?? [];

/** Returns a property that lets `ruleNamesOf` answer for a process whose `step` is wrapped. */
export const ruleNamesProperty = (step: object): object => ({ [ruleNames]: ruleNamesOf(step) });

/** A promise or a generator: work that has not been done yet. */
const isDeferred = (result: unknown): result is object =>
  typeof result === "object" &&
  result !== null &&
  (typeof (result as PromiseLike<unknown>).then === "function" || /Generator/.test(tagOf(result)));

/** `deferred` is the rule itself or its result. */
function notSynchronous(rule: string, deferred: object): TypeError {
  // The promise rejects as soon as the rule uses its turn again. The error below already reports the cause.
  (deferred as Partial<PromiseLike<unknown>>).then?.(undefined, () => {});
  const what = /Generator/.test(tagOf(deferred)) ? "a generator" : "a promise";
  const error = new TypeError(
    `the rule \`${rule}\` returns ${what}, but rules must be synchronous: send a message or start a timer, and continue in the rule for that input; or run async code unchanged with \`explore\` (\`lockstep explain tutorials/async-code\`) or \`asyncProcess\` (\`lockstep explain code/async-process\`)`,
  );
  return Object.assign(error, { isUncheckable: true });
}

/** `state` is a plain property because objects with their own getters are slow to create. */
function turnOf<K extends Kind, O extends Extensions>(
  collector: EffectCollector<K, O>,
  me: NodeContext<K>,
): Turn<K, O> {
  const turn: Turn<K, O> & { state: StateOf<K, O> } = {
    state: collector.state,
    me,
    update(changes) {
      collector.update(changes);
      turn.state = collector.state;
    },
    store: (fields) => collector.write({ store: fields }),
    keep(changes) {
      turn.update(changes as Partial<StateOf<K, O>>);
      turn.store(changes);
    },
    append: (items) => collector.write({ append: items }),
    send: (...messages) => collector.send(messages),
    later: (...timers) => collector.later(timers),
    action: (name) => collector.action(name),
  };
  return turn;
}

const lateUseCode = "LOCKSTEP_TURN_ENDED";

/** Whether this is what a turn throws when it is used after its rule has returned. */
export const isLateUse = (problem: unknown): problem is Error =>
  (problem as { code?: unknown } | null)?.code === lateUseCode;

/** A step under construction. */
interface Draft {
  store?: { readonly [field: string]: unknown };
  append?: { readonly [field: string]: readonly unknown[] };
  send?: readonly unknown[];
}

/**
 * Collects the effects of a turn. Writes and messages keep their order. The in-memory state, timers and actions apply
 * to the turn as a whole, because a crash discards them all; so a timer set between two writes does not split them.
 */
class EffectCollector<K extends Kind, O extends Extensions> {
  state: StateOf<K, O>;
  /** Whether the rule has returned. */
  isClosed = false;
  /** Set if the rule returned a promise. Later uses of the turn throw this error. */
  asyncError: TypeError | undefined;
  readonly #rule: string;
  readonly #timers: TimerOf<InputOf<K, O>>[] = [];
  readonly #actions: K["actions"][] = [];
  readonly #drafts: Draft[] = [{}];
  #isChanged = false;

  constructor(state: StateOf<K, O>, rule: string) {
    this.state = state;
    this.#rule = rule;
  }

  update(changes: Partial<StateOf<K, O>>): void {
    this.#requireOpen();
    this.state = Object.assign({}, this.state, changes);
    this.#isChanged = true;
  }

  write({ store = {}, append = {} }: { readonly store?: object; readonly append?: object }): void {
    this.#requireOpen();
    const last = this.#drafts.at(-1)!;
    // Within a step, writes precede sends and `store` precedes `append`. Any other order needs a new step.
    const isLate = last.send || Object.keys(store).some((field) => last.append && field in last.append);
    const draft = isLate ? this.#startDraft() : last;
    if (Object.keys(store).length > 0) draft.store = { ...draft.store, ...store };
    for (const [field, items] of Object.entries(append) as [string, readonly unknown[]][])
      draft.append = { ...draft.append, [field]: [...(draft.append?.[field] ?? []), ...items] };
  }

  send(messages: readonly unknown[]): void {
    this.#requireOpen();
    const last = this.#drafts.at(-1)!;
    if (messages.length > 0) last.send = [...(last.send ?? []), ...messages];
  }

  later(timers: readonly TimerOf<InputOf<K, O>>[]): void {
    this.#requireOpen();
    this.#timers.push(...timers);
  }

  action(name: K["actions"]): void {
    this.#requireOpen();
    this.#actions.push(name);
  }

  steps(): OneOrMany<Step<K, O>> | undefined {
    const drafts = this.#drafts;
    const timers = this.#timers;
    const actions = this.#actions;
    const steps = drafts as Step<K, O>[];
    if (this.#isChanged) steps[0] = { state: this.state, ...steps[0] };
    if (timers.length > 0) Object.assign(steps.at(-1)!, { later: timers });
    if (actions.length > 0) Object.assign(steps[0]!, { action: actions });
    const [first] = steps;
    if (steps.length > 1) return steps;
    return Object.keys(first!).length > 0 ? first : undefined;
  }

  #requireOpen(): void {
    if (this.asyncError) throw this.asyncError;
    if (this.isClosed)
      throw Object.assign(
        new TypeError(
          `the turn of the rule \`${this.#rule}\` is used after the rule has returned: do everything before it returns`,
        ),
        { code: lateUseCode },
      );
  }

  #startDraft(): Draft {
    const draft = {};
    this.#drafts.push(draft);
    return draft;
  }
}

/** What a step function from `rules` uses besides its table. A search for the user's hidden state ends at these. */
export const ruleHelpers: readonly object[] = [notSynchronous, EffectCollector, turnOf, isDeferred];
