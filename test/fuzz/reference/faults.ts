/** Reference semantics of the environment, following docs/language: faults, recovery and time. */
import type { Act, Label, Step, StepKind } from "./actions.ts";
import { resetSteps } from "./connections.ts";
import { countsFirstDuplicates, distinctPositions, duplicated, isBeyondCapacity, lost, unmarked } from "./networks.ts";
import {
  envIn,
  having,
  includes,
  type Notes,
  type Run,
  type State,
  setOf,
  subsetsOf,
  Undecided,
  type Value,
} from "./state.ts";
import { allMembers, type Fault, type Kind, type World } from "./world.ts";

/** The outcome of one branch of a reset. */
export type Reset = State | "failed";

/**
 * Resets a member's volatile fields, timers and tasks. Returns several states if a field has several initial values.
 */
export type Restore = (state: State, member: string) => readonly Reset[];

export interface Environment {
  readonly world: World;
  readonly restore: Restore;
  /** The code of `on restart`. */
  readonly onRestart: ReadonlyMap<Kind, Run>;
  readonly acts: readonly Act[];
}

const step = (name: string, kind: StepKind, to: Reset, more: Partial<Label> = {}): Step => {
  const label = { name, kind, values: {}, ...more };
  return to === "failed" ? { label, kind: to } : { label, kind: "to", to };
};

const budgetOf = ({ kind }: Fault): string => `!used ${kind}`;

/** Uses up `by` units of a fault's budget, or returns undefined if too few are left. */
function spent(fault: Fault, state: State, by = 1): State | undefined {
  if (fault.total === undefined) return state;
  const used = (state.at[budgetOf(fault)] as number) + by;
  return used > fault.total ? undefined : having(state, budgetOf(fault), used);
}

export function faultSteps(environment: Environment, state: State, notes: Notes): readonly Step[] {
  return environment.world.faults.flatMap((fault) => stepsOfFault(environment, fault, state, notes));
}

function stepsOfFault(environment: Environment, fault: Fault, state: State, notes: Notes): readonly Step[] {
  const { world, restore, onRestart } = environment;
  const { at } = state;
  const members = allMembers(fault.of);
  const next = spent(fault, state);
  const honest = (member: string) => !includes(at["!byzantine"] ?? [], member);
  const isUp = (member: string) => at[`${member}!up`] !== false;
  const awake = (from: State, member: string) =>
    `${member}!paused` in at ? having(from, `${member}!paused`, false) : from;
  const back = (member: string, from: State): readonly Step[] => {
    const label: Label = {
      name: "restart",
      kind: fault.kind === "crash" ? "restart" : "crash",
      self: member,
      values: {},
    };
    const kind = world.kinds.find(({ sort }) => sort.members.includes(member))!;
    const code = onRestart.get(kind);
    return restore(from, member).flatMap((start): readonly Step[] =>
      start === "failed"
        ? [{ label, kind: start }]
        : (code?.({ ...envIn(start, notes, member, state) }) ?? [{ state: start, flow: "next" }]).map(
            ({ state: to, flow }): Step =>
              flow === "cut" || flow === "failed" ? { label, kind: flow } : { label, kind: "to", to },
          ),
    );
  };
  switch (fault.kind) {
    case "crash": {
      const down = members.filter((member) => !isUp(member));
      const isBelowLimit = down.length < (fault.atOnce ?? Number.POSITIVE_INFINITY);
      const falling = next && isBelowLimit ? members.filter((member) => isUp(member) && honest(member)) : [];
      return [
        ...falling.flatMap((member) =>
          restore(awake(having(next!, `${member}!up`, false), member), member).map((to) =>
            step("crash", "crash", to, { self: member }),
          ),
        ),
        ...(fault.restarts ? down.flatMap((member) => back(member, having(state, `${member}!up`, true))) : []),
      ];
    }
    case "restart":
      return next
        ? members
            .filter((member) => isUp(member) && honest(member))
            .flatMap((member) => back(member, awake(next, member)))
        : [];
    case "pause": {
      const paused = members.filter((member) => at[`${member}!paused`] === true);
      const isBelowLimit = paused.length < (fault.atOnce ?? Number.POSITIVE_INFINITY);
      const set = (from: State, member: string, to: boolean, name: "pause" | "resume") =>
        step(name, name, having(from, `${member}!paused`, to), { self: member });
      return [
        ...(next && isBelowLimit
          ? members.filter((member) => isUp(member) && honest(member) && !paused.includes(member))
          : []
        ).map((member) => set(next!, member, true, "pause")),
        ...paused.map((member) => set(state, member, false, "resume")),
      ];
    }
    case "partition": {
      const others = members.slice(1);
      if ((at["!side"] as readonly string[]).length > 0) return [step("heal", "heal", having(state, "!side", []))];
      const sides = next ? subsetsOf(others).filter(({ length }) => length > 0) : [];
      return sides.map((side) => step("partition", "partition", having(next!, "!side", setOf(side))));
    }
    case "disconnect":
      return next ? resetSteps(world, fault, next, notes) : [];
    case "loss":
    case "duplication":
      if (!countsFirstDuplicates(world, fault)) return next ? messageFaultSteps(world, fault, next) : [];
      if (at[budgetOf(fault)] === 2 && isBeyondCapacity(world, state)) return [];
      return messageFaultSteps(world, fault, spent({ ...fault, total: 2 }, state) ?? state);
    default:
      return [];
  }
}

/** The steps that lose or duplicate an in-flight message. */
function messageFaultSteps(world: World, fault: Fault, state: State): readonly Step[] {
  return world.networks.flatMap((network, number) =>
    distinctPositions(network, state.networks[number]!).flatMap((position): readonly Step[] => {
      const envelope = unmarked(state.networks[number]![position]!);
      if (!fault.messages.some(({ name }) => name === envelope.message)) return [];
      // A `set` network keeps every sent message.
      const to =
        network.discipline === "set"
          ? state
          : fault.kind === "loss"
            ? lost(network, state, number, position)
            : duplicated(network, state, number, position, fault.total);
      const name = fault.kind === "loss" ? "lose" : "duplicate";
      return to ? [step(name, fault.kind === "loss" ? "loss" : "duplication", to, { envelope })] : [];
    }),
  );
}

/**
 * The `tick` and `drift` steps. All running timers count down, except those of drifting members. An enabled urgent
 * action blocks both.
 */
export function timeSteps({ world, acts }: Environment, state: State, notes: Notes): readonly Step[] {
  const timers = (member: string) =>
    world.kinds
      .filter(({ sort }) => sort.members.includes(member))
      .flatMap((kind) => kind.timers.map(({ name }) => `${member}.${name}`))
      .filter((name) => typeof state.at[name] === "number" && (state.at[name] as number) > 0);
  const running = allMembers(world.kinds).filter((member) => timers(member).length > 0);
  const drift = world.faults.find(({ kind }) => kind === "drift");
  // `drift` asks for urgent actions even if no timer is running.
  if ((running.length > 0 || drift) && isHurried(acts, state, notes)) return [];
  if (running.length === 0) return [];
  const passed = (from: State, late: readonly string[]) =>
    running
      .filter((member) => !late.includes(member))
      .flatMap(timers)
      .reduce((to, name) => having(to, name, (state.at[name] as number) - 1), from);
  const late = drift
    ? subsetsOf(running.filter((member) => allMembers(drift.of).includes(member))).filter(
        ({ length }) => length > 0 && length <= (drift.atOnce ?? length),
      )
    : [];
  return [
    step("tick", "tick", passed(state, [])),
    ...late.flatMap((who) => {
      const next = spent(drift!, state, who.length);
      return next ? [step("drift", "drift", passed(next, who))] : [];
    }),
  ];
}

/** Throws `Undecided` if all steps fail. That is a model error, which the reference's expressions cannot have. */
export function someCompletes(steps: readonly Step[]): boolean {
  if (steps.length > 0 && steps.every(({ kind }) => kind === "failed")) throw new Undecided();
  return steps.length > 0;
}

export const isHurried = (acts: readonly Act[], state: State, notes: Notes): boolean =>
  someCompletes(acts.flatMap((act) => (act.on && act.isUrgent ? trying(act, state, notes) : [])));

/**
 * The steps of an action, for evaluating `enabled` or urgency. Throws `Undecided` if they depend on an iteration order.
 */
export function trying(act: Act, state: State, notes: Notes): readonly Step[] {
  const own: Notes = { orderShows: false, asksEnabled: true, budget: notes.budget ?? { left: 300 } };
  const steps = act.steps(state, own);
  if (own.orderShows) throw new Undecided();
  return steps;
}

/** The initial values of the hidden variables, with one alternative per choice of Byzantine processes. */
export function hiddenStarts(world: World): readonly { readonly [name: string]: Value }[] {
  const { faults, kinds } = world;
  const of = (kind: Fault["kind"]) => allMembers(faults.find((fault) => fault.kind === kind)?.of ?? []);
  const marks = [
    ...of("crash").map((member) => [`${member}!up`, true]),
    ...of("pause").map((member) => [`${member}!paused`, false]),
    ...faults.flatMap((fault) =>
      (fault.total !== undefined && fault.kind !== "byzantine") || countsFirstDuplicates(world, fault)
        ? [[budgetOf(fault), 0]]
        : [],
    ),
    ...kinds.flatMap(({ sort, tasks }) =>
      sort.members.flatMap((member) => tasks.map(({ name, steps }) => [`${member}!${name}`, steps[0]!])),
    ),
    ...(faults.some(({ kind }) => kind === "partition") ? [["!side", []]] : []),
  ];
  const start = Object.fromEntries(marks) as { readonly [name: string]: Value };
  const byzantine = faults.find(({ kind }) => kind === "byzantine");
  if (!byzantine) return [start];
  if (byzantine.who) return [{ ...start, "!byzantine": [byzantine.who] }];
  return subsetsOf(allMembers(byzantine.of))
    .filter(({ length }) => length <= (byzantine.atOnce ?? 1))
    .map((who) => ({ ...start, "!byzantine": setOf(who) }));
}
