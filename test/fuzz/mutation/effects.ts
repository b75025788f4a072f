/**
 * Mistakes in what a step does, made by a wrapper around the code of any process: each change of memory, write, message and
 * timer is left out, one after the other; and each is there once more, also those that belong to other steps.
 */
import { type Call, type Process, type Protocol, type Step, simulate } from "lockstep";

type Given = Parameters<Process["step"]>;
type Steps = readonly Step[];
type Fields = Readonly<Record<string, unknown>>;

interface Effect {
  /** `send Commit`. */
  readonly name: string;
  readonly alone: Step;
  readonly without: Steps;
}

/** A mistake of which the contract says nothing, in all steps of one sort: the model has to miss it. */
export interface Slip {
  /** `Coordinator Ready (state, store committed, send Commit): without send Commit`. */
  readonly name: string;
  readonly processes: { readonly [kind: string]: Process };
}

const listOf = <T>(some: T | readonly T[] | undefined): readonly T[] =>
  some === undefined ? [] : Array.isArray(some) ? some : [some as T];
const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/** What makes a difference. A message to several is several effects, and so is a write of several fields. */
function effectsIn(steps: Steps, memory: Fields): readonly Effect[] {
  return steps.flatMap((step, at) => {
    const effect = (name: string, alone: Step, left: Step): Effect => ({
      ...{ name, alone },
      without: steps.with(at, { ...step, ...left }),
    });
    const written = (["store", "append", "share"] as const).flatMap((member) => {
      const fields = Object.entries((step[member] ?? {}) as Fields);
      return fields
        .filter(([field, value]) => member !== "store" || !isSame(value, memory[field]))
        .map(([field, value]) => {
          const others = fields.filter(([other]) => other !== field);
          const left = others.length > 0 ? Object.fromEntries(others) : undefined;
          return effect(`${member} ${field}`, { [member]: { [field]: value } }, { [member]: left });
        });
    });
    const messages = listOf(step.send).flatMap(({ to, ...message }) =>
      listOf<string>(to).map((one) => ({ ...message, to: one })),
    );
    const timers = listOf(step.later);
    return [
      ...(step.state === undefined || isSame(step.state, memory) ? [] : [effect("state", {}, { state: undefined })]),
      ...written,
      ...messages.map((send, nth) => effect(`send ${send.type}`, { send }, { send: messages.toSpliced(nth, 1) })),
      ...timers.map((later, nth) => effect(`later ${later.type}`, { later }, { later: timers.toSpliced(nth, 1) })),
    ];
  });
}

/** The steps with each mistake in them. `known`: an effect of every name that the process has. */
function mistakesIn(effects: readonly Effect[], steps: Steps, known: ReadonlyMap<string, Step>) {
  const own = new Map(effects.map(({ name, alone }) => [name, alone]));
  return [
    ...effects.map(({ name, without }) => [`without ${name}`, without] as const),
    ...[...known]
      // A timer that runs already starts anew: two are one.
      .filter(([name]) => !name.startsWith("later ") || !own.has(name))
      .map(([name, alone]) => [`and ${name}`, [...steps, own.get(name) ?? alone]] as const),
  ];
}

/** All mistakes that can be made in the steps of some simulated runs: how many, and those that the contract lets pass. */
export async function slipsIn(
  { contract = {}, ...protocol }: Protocol,
  seeds: number,
): Promise<{ readonly mistakes: number; readonly slips: readonly Slip[] }> {
  const wrapped = (step: (kind: string, given: Given, steps: Steps) => Steps) =>
    Object.fromEntries(
      (Object.entries(protocol.processes) as [string, Process][]).map(([kind, code]) => [
        kind,
        { ...code, step: (...given: Given) => step(kind, given, listOf(code.step(...given) as Step | undefined)) },
      ]),
    );
  const calls: (readonly [kind: string, given: Given, steps: Steps])[] = [];
  const recording = wrapped((...call) => {
    calls.push(call);
    return call[2];
  });
  await simulate({ ...protocol, processes: recording }, { seeds });

  const known = new Map(Object.keys(protocol.processes).map((kind) => [kind, new Map<string, Step>()]));
  for (const [kind, [memory], steps] of calls)
    for (const { name, alone } of effectsIn(steps, memory))
      if (name !== "state" && !known.get(kind)!.has(name)) known.get(kind)!.set(name, alone);

  const mistakesOf = (kind: string, [memory, { type }]: Given, steps: Steps) => {
    const effects = effectsIn(steps, memory);
    const sort = `${kind} ${type} (${[...new Set(effects.map(({ name }) => name))].join(", ")})`;
    return mistakesIn(effects, steps, known.get(kind)!).map(([what, wrong]) => [`${sort}: ${what}`, wrong] as const);
  };
  const passes = ([before, input, me]: Given, steps: Steps): boolean => {
    const after = steps.findLast(({ state }) => state !== undefined)?.state ?? before;
    const call: Call = { me, before, input, steps, after };
    return Object.values(contract).every((rule) => rule(call) === undefined);
  };

  let mistakes = 0;
  const names = new Set<string>();
  for (const call of calls)
    for (const [name, wrong] of mistakesOf(...call)) {
      mistakes++;
      if (!names.has(name) && passes(call[1], wrong)) names.add(name);
    }
  const slips = [...names].sort().map((name) => ({
    name,
    processes: wrapped((kind, given, steps) => {
      const found = mistakesOf(kind, given, steps).find(([one, wrong]) => one === name && passes(given, wrong));
      return found?.[1] ?? steps;
    }),
  }));
  return { mistakes, slips };
}
