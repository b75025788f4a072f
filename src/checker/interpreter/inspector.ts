/** Repeats steps and evaluations to find what states do not record: what was read and assigned, and which forgeries counted. */
import { cached } from "../../base/support/index.ts";
import type { Expr, Model, Stmt } from "../../language/ir/index.ts";
import { labelOf } from "./actions/expand.ts";
import { eachInstance } from "./actions/instances.ts";
import { endings } from "./actions/run.ts";
import { stored } from "./create-machine.ts";
import { evaluatorOf } from "./evaluate.ts";
import { itemsOf } from "./expressions/bind.ts";
import { contains } from "./expressions/membership.ts";
import { type Evaluator, evaluate, Scope } from "./expressions/scope.ts";
import { type Forged, neededForgeries, neededSends } from "./inspection/forgeries.ts";
import { type Location, partAt, type Read, recordingReads } from "./inspection/reads.ts";
import type { Bindings, Machine } from "./machine.ts";
import { attempt } from "./states/failure.ts";
import { copiesInFlight, type Pattern } from "./states/network.ts";
import { type Branch, keyOf, StoredState, type View } from "./states/state.ts";
import type { Envelope, Failure, Label, State } from "./states/steps.ts";
import { Universe } from "./states/universe.ts";
import type { Value } from "./values/values.ts";

/** An expression with the values of its free variables. With `member`, all that matters is that it contains this value. */
export interface Question {
  readonly expression: Expr;
  readonly scope: { readonly bindings: Bindings; readonly self?: string };
  readonly member?: Value;
  readonly inboxes?: Scope["inboxes"];
}

/** A point within a step. */
export interface Moment extends Pick<Question, "scope" | "inboxes"> {
  /** The state with the step's effects so far. */
  readonly state: State;
  /** Before a `pick`: the values that it goes on to choose. */
  readonly picked?: readonly Value[];
}

/** A part of a state that was read. `isOld` means the state before the step. */
export interface Source {
  readonly of: Location | Pattern;
  readonly isOld: boolean;
}

export interface Assignment extends Location {
  /** Whether the new value is computed from the old one, as by `append`, so that its other parts are only copied. */
  readonly isUpdate: boolean;
}

/** A statement that a step executes, with the moment before it. */
interface Execution extends Moment {
  readonly statement: Stmt;
  /** What the statement goes on to assign. */
  readonly assignment?: Assignment;
}

interface Ending {
  readonly branch?: Branch;
  readonly failure?: Failure;
}

export class Inspector {
  readonly #plain: Evaluator;
  readonly #isSame: (one: Label, other: Label) => boolean;

  constructor(model: Model, isSame: (one: Label, other: Label) => boolean) {
    this.#plain = evaluatorOf(new Universe(model));
    this.#isSame = isSame;
  }

  /** Returns the value at a location, or the number of matching messages. */
  valueIn(state: State, of: Source["of"]): Value | undefined {
    return "variable" in of ? partAt(state.get(of.variable, of.owner), of.path) : copiesInFlight(stored(state), of);
  }

  /** Returns what decides the answer, or if its evaluation fails, what is behind the values of the failure. */
  sourcesOf(question: Question, state: State, old?: State): readonly Source[] {
    const reads: Read[] = [];
    if ("failure" in ask(recordingReads(this.#plain, reads), question, state, old))
      ask(this.#recordingFailures(reads), question, state, old);
    return reads.map(({ of, view }) => ({ of, isOld: view !== stored(state) }));
  }

  /** Returns what is behind the values of the failure that ends a step. */
  sourcesOfFailure(label: Label, before: State): readonly Source[] {
    const reads: Read[] = [];
    let own: readonly Read[] = [];
    this.#repeat(this.#recordingFailures(reads), label, before, (isWanted) => {
      const latest = reads.splice(0);
      if (isWanted) own = latest;
    });
    return own.map(({ of, view }) => ({ of, isOld: view === stored(before) }));
  }

  /** Returns the assignments of a step and the state that they lead to, up to its failure if it has one. */
  assignmentsOf(label: Label, before: State): { readonly assignments: readonly Assignment[]; readonly after: State } {
    const byBranch = new Map<View, Assignment[]>();
    const onExecute: Evaluator["onExecute"] = (statement, scope) => {
      if (statement.kind === "assign") cached(byBranch, scope.view, () => []).push(this.#assignment(statement, scope));
    };
    const branch = this.#repeat({ ...this.#plain, onExecute }, label, before)?.branch;
    if (!branch) return { assignments: [], after: before };
    return {
      assignments: byBranch.get(branch) ?? [],
      after: new StoredState(this.#plain.universe, branch.slots, branch.networks),
    };
  }

  #assignment({ place: { root, path: steps }, value }: Stmt & { kind: "assign" }, scope: Scope): Assignment {
    const { variable } = root;
    const owner = root.owner && (evaluate(root.owner, scope) as string);
    const path = steps.map((step) => ({ key: step.kind === "field" ? step.name : evaluate(step.index, scope) }));
    const reads: Read[] = [];
    evaluate(value, new Scope(recordingReads(this.#plain, reads), scope.view, scope));
    const isUpdate = reads.some(({ of }) => "variable" in of && of.variable === variable && of.owner === owner);
    return { variable, owner, path, isUpdate };
  }

  /** Returns the statements that a step executes, each with the moment before it. */
  momentsOf(label: Label, before: State): readonly Execution[] {
    const byBranch = new Map<View, (Execution & { readonly picks: number })[]>();
    const onExecute: Evaluator["onExecute"] = (statement, current) => {
      const { view, locals, self, inboxes } = current;
      const { slots, networks, picks } = view as Branch;
      const state = new StoredState(this.#plain.universe, [...slots], [...networks]);
      const scope = { bindings: new Map(locals), self };
      const made = statement.kind === "assign" && attempt(() => this.#assignment(statement, current));
      const assignment = made && "value" in made ? made.value : undefined;
      cached(byBranch, view, () => []).push({ statement, assignment, state, scope, inboxes, picks: picks.length });
    };
    const branch = this.#repeat({ ...this.#plain, onExecute }, label, before)?.branch;
    return ((branch && byBranch.get(branch)) ?? []).map(({ picks, ...moment }) =>
      moment.statement.kind === "pick" && branch!.picks.length > picks
        ? { ...moment, picked: branch!.picks.slice(picks).map(({ value }) => value) }
        : moment,
    );
  }

  /**
   * Returns, in the order of evaluation, up to `limit` parts of an expression that choose a branch or bind a name: `if`,
   * `match`, `let` and calls of definitions. It does not look into `old` or a recursion.
   */
  branchingIn(question: Question, state: State, old: State, limit: number): readonly Question[] {
    const found: Question[] = [];
    const calls: Question[] = [];
    const compute: Evaluator["compute"] = (expression, current) => {
      const { kind } = expression;
      if (kind === "old" || kind === "recurse" || found.length >= limit)
        return evaluate(expression, new Scope(this.#plain, current.view, current));
      // A call binds its parameters only after its arguments, which may call the same definition.
      const call = calls.at(-1);
      if (call?.expression.kind === "apply" && call.expression.define.body === expression) found.push(call);
      if (kind !== "if" && kind !== "match" && kind !== "letIn" && kind !== "apply")
        return this.#plain.compute(expression, current);
      const here = { expression, scope: { bindings: new Map(current.locals), self: current.self } };
      (kind === "apply" ? calls : found).push(here);
      const value = this.#plain.compute(expression, current);
      if (kind === "apply") calls.pop();
      return value;
    };
    ask({ ...this.#plain, compute }, question, state, old);
    return found;
  }

  /** Returns the evaluation methods of a machine, for the expressions of a process that has these inboxes. */
  inRound(inboxes: Scope["inboxes"]): Pick<Machine, "value" | "items"> {
    const using =
      <T>(compute: (expression: Expr, scope: Scope) => T) =>
      (expression: Expr, state: State, old?: State, bindings?: Bindings, self?: string): T | undefined => {
        const parts = { before: old && stored(old), self, locals: new Map(bindings), inboxes };
        const result = attempt(() => compute(expression, new Scope(this.#plain, stored(state), parts)));
        return "value" in result ? result.value : undefined;
      };
    return { value: using(evaluate), items: using(itemsOf) };
  }

  /** Returns the forgeries without which the step would be disabled or have another effect. */
  forgeriesOfStep(label: Label, before: State): readonly Forged[] {
    return neededForgeries(this.#plain, (evaluator) => this.#effect(evaluator, label, before));
  }

  /** Returns the earlier steps whose messages the step needs through `sent`, besides `forgeries`. */
  sendsOfStep(
    label: Label,
    before: State,
    forgeries: readonly Forged[],
    sentIn: (envelope: Envelope) => number | undefined,
  ): readonly number[] {
    return neededSends(this.#plain, (evaluator) => this.#effect(evaluator, label, before), forgeries, sentIn);
  }

  #effect(evaluator: Evaluator, label: Label, before: State): string | undefined {
    const { branch, failure } = this.#repeat(evaluator, label, before) ?? {};
    return failure ? failureKey(failure) : branch && keyOf(evaluator.universe, branch);
  }

  /** Returns the forgeries without which some question would have another answer. */
  forgeriesOf(questions: readonly Question[], state: State, old?: State): readonly Forged[] {
    return neededForgeries(this.#plain, (evaluator) =>
      questions
        .map((question) => ask(evaluator, question, state, old))
        .map((result) => ("value" in result ? evaluator.universe.order.text(result.value) : failureKey(result.failure)))
        .join("\n"),
    );
  }

  /** Returns an evaluator that records reads only while it collects the values of a failure. */
  #recordingFailures(reads: Read[]): Evaluator {
    const recording = recordingReads(this.#plain, reads);
    return {
      ...this.#plain,
      compute: (expr, scope) => (scope.evaluator.isExplaining ? recording : this.#plain).compute(expr, scope),
    };
  }

  /** Takes a step again. `onEnding` is called after each branch, with whether it is that of the step. */
  #repeat(
    evaluator: Evaluator,
    label: Label,
    before: State,
    onEnding?: (isWanted: boolean) => void,
  ): Ending | undefined {
    const { action, self, envelope } = label;
    const scope = new Scope(evaluator, stored(before), { self, memo: onEnding ? undefined : new Map() });
    let found: Ending | undefined;
    const end = (ended: Label, ending: Ending): void => {
      const isWanted = !found && this.#isSame(ended, label);
      if (isWanted) found = ending;
      onEnding?.(isWanted);
    };
    eachInstance(
      action,
      self,
      scope,
      (instance, status) => {
        if (status.kind === "failed") end(labelOf(instance), status);
        else if (status.kind === "ready" && !found)
          endings(instance, scope, (ending) => {
            if (ending.kind === "completed" || ending.kind === "failed") end(labelOf(instance, ending.branch), ending);
          });
      },
      {
        parameters: new Map(label.parameters.map(({ name, value }) => [name, value])),
        envelope: (other) => this.#isSame({ ...label, envelope: other }, label),
        forgeries: envelope && [envelope],
      },
    );
    return found;
  }
}

const failureKey = ({ span, message }: Failure): string => `${span.start} ${message}`;

function ask(
  evaluator: Evaluator,
  { expression, scope: { bindings, self }, member, inboxes }: Question,
  state: State,
  old?: State,
): { readonly value: Value } | { readonly failure: Failure } {
  const scope = new Scope(evaluator, stored(state), {
    before: old && stored(old),
    self,
    locals: new Map(bindings),
    inboxes,
  });
  const isSet = member !== undefined && expression.type.kind === "set";
  return attempt(() => (isSet ? contains(expression, member, scope) : evaluate(expression, scope)));
}
