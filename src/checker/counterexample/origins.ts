/** Finds where the values in an explanation come from: the steps that last wrote them, and the forgeries that they count. */
import { cached } from "../../base/support/index.ts";
import { type Action, allCodeIn, type Variable } from "../../language/ir/index.ts";
import {
  type Assignment,
  type Blocked,
  type Inspector,
  is,
  type Label,
  type Machine,
  type Question,
  type Source,
  type State,
} from "../interpreter/index.ts";
import { lastState, stateAt, type Trace } from "./behaviours/trace.ts";
import { blockingEvidence } from "./blocked.ts";
import { type CountedForgery, forgeriesOf } from "./counted-forgeries.ts";
import { inspectorOf } from "./inspector.ts";
import { patternText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

export interface LastWrite {
  /** A variable, a part of one, or a message: `s1.log[2].term`. */
  readonly name: string;
  /** 0 for an initial value. */
  readonly step: number;
  /** For a message: what the step did with it. */
  readonly message?: "sent" | "removed";
  /** Set if that step is a fault that resets variables. */
  readonly by?: "crash" | "restart";
  /** If the step wrote the value that was already there: the step that last changed it, or 0. */
  readonly unchangedSince?: number;
}

export interface Origins {
  readonly writes: readonly LastWrite[];
  readonly forged: readonly CountedForgery[];
}

/** Returns the origins of the answers in the state after step `at`. With `isOfStep`, `old` is the state before it. */
export function originsOf(
  questions: readonly Question[],
  trace: Trace,
  at: number,
  isOfStep: boolean,
  machine: Machine,
): Origins {
  const [state, old] = [stateAt(trace, at), isOfStep && at > 0 ? stateAt(trace, at - 1) : undefined];
  const sources = questions.flatMap((question) => inspectorOf(machine).sourcesOf(question, state, old));
  return {
    writes: new WriteHistory(trace, machine).lastWrites(sources, at),
    forged: forgeriesOf(questions, state, old, machine),
  };
}

/** Returns the origins of the values that block the actions after step `at`, or only `items`. */
export function originsOfBlocked(trace: Trace, at: number, machine: Machine, items?: readonly Blocked[]): Origins {
  const state = stateAt(trace, at);
  const sources = blockingEvidence(state, machine, items).flatMap((one) => inspectorOf(machine).sourcesOf(one, state));
  return { writes: new WriteHistory(trace, machine).lastWrites(sources, at), forged: [] };
}

/** Returns the origins of the values of a step that fails after the end of `trace`. Its row shows its forgeries. */
export function originsOfFailure(label: Label, trace: Trace, machine: Machine): Origins {
  const [inspector, before] = [inspectorOf(machine), lastState(trace)];
  const sources = inspector.sourcesOfFailure(label, before);
  const steps = [...trace.steps, { label, sent: [], target: inspector.assignmentsOf(label, before).after }];
  const history = new WriteHistory({ ...trace, steps }, machine);
  // A guard reads the state before the step without saying `old`.
  const writes = sources.every(({ isOld }) => isOld)
    ? history.lastWrites(
        sources.map(({ of }) => ({ of, isOld: false })),
        steps.length - 1,
      )
    : history.lastWrites(sources, steps.length);
  return { writes, forged: [] };
}

/** Returns the last writes of what `step` reads partway, when its `assignments` so far have led to `state`. */
export function writesBefore(
  sources: readonly Source[],
  { state, assignments }: { readonly state: State; readonly assignments: readonly Assignment[] },
  trace: Trace,
  step: number,
  machine: Machine,
): readonly LastWrite[] {
  const steps = [...trace.steps.slice(0, step - 1), { ...trace.steps[step - 1]!, target: state }];
  return new WriteHistory({ ...trace, steps }, machine, assignments).lastWrites(sources, step);
}

/** The variables that no row shows being written. */
const hiddenRoles: ReadonlySet<Variable["role"]> = new Set([
  "budget",
  "over",
  "monitor",
  "drawn",
  "byzantine",
  "forged",
]);

const variablesAssignedBy = (action: Action): ReadonlySet<Variable> =>
  new Set(allCodeIn(action).flatMap((code) => (code.kind === "assign" ? code.place.root.variable : [])));

/** The locations that contain this one: `m` and `m[1]` for `m[1].a`. */
const wholesOf = ({ of, isOld }: Source): readonly Source[] =>
  "variable" in of ? of.path.map((_, end) => ({ of: { ...of, path: of.path.slice(0, end) }, isOld })) : [];

class WriteHistory {
  readonly #trace: Trace;
  readonly #machine: Machine;
  readonly #inspector: Inspector;
  readonly #assignable = new Map<Action, ReadonlySet<Variable>>();
  readonly #assignments = new Map<number, readonly Assignment[]>();

  /** `soFar` is given if the last step is unfinished: the assignments that it has made. */
  constructor(trace: Trace, machine: Machine, soFar?: readonly Assignment[]) {
    if (soFar) this.#assignments.set(trace.steps.length, soFar);
    this.#trace = trace;
    this.#machine = machine;
    this.#inspector = inspectorOf(machine);
  }

  lastWrites(sources: readonly Source[], at: number): readonly LastWrite[] {
    const named = new Map(sources.map((source) => [this.#nameOf(source), source]));
    const all = [...named].flatMap(([name, { of, isOld }]): readonly LastWrite[] => {
      if ("variable" in of && hiddenRoles.has(of.variable.role)) return [];
      const valueAfter = (step: number) => this.#inspector.valueIn(stateAt(this.#trace, step), of);
      let step = isOld ? at - 1 : at;
      let changed = step;
      while (changed > 0 && is(valueAfter(changed), valueAfter(changed - 1))) changed--;
      if (!("variable" in of)) {
        if (changed === 0) return [];
        const isSent = (valueAfter(changed) as number) > (valueAfter(changed - 1) as number);
        return [{ name, step: changed, message: isSent ? "sent" : "removed" }];
      }
      while (step > changed && !this.#assigns(step, of)) step--;
      const kind = this.#trace.steps[step - 1]?.label.action.kind;
      const by = kind === "crash" || kind === "restart" ? kind : undefined;
      return [{ name, step, ...(by && { by }), ...(step > changed && { unchangedSince: changed }) }];
    });
    // A part adds nothing to a whole that has the same history.
    const key = (name: string, { step, unchangedSince }: LastWrite) => `${name} ${step} ${unchangedSince}`;
    const keys = new Set(all.map((one) => key(one.name, one)));
    return all.filter(
      (one) => !wholesOf(named.get(one.name)!).some((whole) => keys.has(key(this.#nameOf(whole), one))),
    );
  }

  #assigns(step: number, { variable, owner, path }: Omit<Assignment, "isUpdate">): boolean {
    const { label } = this.#trace.steps[step - 1]!;
    const mayAssign = (action: Action | undefined) =>
      action && cached(this.#assignable, action, () => variablesAssignedBy(action)).has(variable);
    if (!mayAssign(label.action) && !mayAssign(label.handshake?.handler)) return false;
    const all = cached(
      this.#assignments,
      step,
      () => this.#inspector.assignmentsOf(label, stateAt(this.#trace, step - 1)).assignments,
    );
    return all.some(
      (one) =>
        one.variable === variable &&
        one.owner === owner &&
        one.path.slice(0, path.length).every(({ key }, at) => is(key, path[at]!.key)) &&
        !(one.isUpdate && one.path.length < path.length),
    );
  }

  #nameOf({ of, isOld }: Source): string {
    const show = valueFormatter(this.#machine);
    const last = "variable" in of ? of.path.at(-1) : undefined;
    if (last?.isMember) return `${show(last.key, last.keyType!)} ∈ ${this.#nameOf(wholesOf({ of, isOld }).at(-1)!)}`;
    const parts =
      "variable" in of
        ? [
            of.owner && `${of.owner}.`,
            of.variable.name,
            ...of.path.map(({ key, keyType }) => (keyType ? `[${show(key, keyType)}]` : `.${key}`)),
          ]
        : [patternText(of, show), of.from && ` from ${of.from}`, of.to && ` to ${of.to}`];
    return isOld ? `old(${parts.join("")})` : parts.join("");
  }
}
