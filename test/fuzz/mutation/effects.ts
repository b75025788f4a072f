/**
 * Generates effect mutants by wrapping the code of a process. Each state change, write, message and timer of a step is
 * omitted in turn. Each effect is also added once more, including effects that belong to other steps.
 */
import { type Call, type Process, type Protocol, type Step, simulate } from "lockstep";

type Given = Parameters<Process["step"]>;
type Steps = readonly Step[];
type Fields = Readonly<Record<string, unknown>>;

interface Effect {
  /** For example, `send Commit`. */
  readonly name: string;
  readonly alone: Step;
  readonly without: Steps;
}

/**
 * An effect mutant that the contract accepts, applied to all steps of one shape. The comparison with the model must
 * detect it.
 */
export interface EffectMutant {
  /** For example, `Coordinator Ready (state, store committed, send Commit): without send Commit`. */
  readonly name: string;
  readonly processes: { readonly [kind: string]: Process };
}

const listOf = <T>(some: T | readonly T[] | undefined): readonly T[] =>
  some === undefined ? [] : Array.isArray(some) ? some : [some as T];
const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/**
 * Lists the observable effects of the steps. Each recipient of a message and each written field is a separate effect.
 */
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

/** Returns every mutated variant of the steps. `known` has one example of each named effect of the process. */
function mutationsIn(effects: readonly Effect[], steps: Steps, known: ReadonlyMap<string, Step>) {
  const own = new Map(effects.map(({ name, alone }) => [name, alone]));
  return [
    ...effects.map(({ name, without }) => [`without ${name}`, without] as const),
    ...[...known]
      // Starting a running timer only restarts it, so a duplicate has no effect.
      .filter(([name]) => !name.startsWith("later ") || !own.has(name))
      .map(([name, alone]) => [`and ${name}`, [...steps, own.get(name) ?? alone]] as const),
  ];
}

/**
 * Mutates every step of some simulated runs. Returns the number of mutations, and the mutants that the contract
 * accepts.
 */
export async function effectMutantsOf(
  { contract = {}, ...protocol }: Protocol,
  seeds: number,
): Promise<{ readonly mutationCount: number; readonly survivors: readonly EffectMutant[] }> {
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
  await simulate({ ...protocol, processes: recording }, { seeds, sizes: [], validate: "none" });

  const known = new Map(Object.keys(protocol.processes).map((kind) => [kind, new Map<string, Step>()]));
  for (const [kind, [memory], steps] of calls)
    for (const { name, alone } of effectsIn(steps, memory))
      if (name !== "state" && !known.get(kind)!.has(name)) known.get(kind)!.set(name, alone);

  const mutationsOf = (kind: string, [memory, { type }]: Given, steps: Steps) => {
    const effects = effectsIn(steps, memory);
    const sort = `${kind} ${type} (${[...new Set(effects.map(({ name }) => name))].join(", ")})`;
    return mutationsIn(effects, steps, known.get(kind)!).map(([what, wrong]) => [`${sort}: ${what}`, wrong] as const);
  };
  const passes = ([before, input, me]: Given, steps: Steps): boolean => {
    const after = steps.findLast(({ state }) => state !== undefined)?.state ?? before;
    const call: Call = { me, before, input, steps, after };
    return Object.values(contract).every((rule) => rule(call) === undefined);
  };

  let mutationCount = 0;
  const names = new Set<string>();
  for (const call of calls)
    for (const [name, wrong] of mutationsOf(...call)) {
      mutationCount++;
      if (!names.has(name) && passes(call[1], wrong)) names.add(name);
    }
  const survivors = [...names].sort().map((name) => ({
    name,
    processes: wrapped((kind, given, steps) => {
      const found = mutationsOf(kind, given, steps).find(([one, wrong]) => one === name && passes(given, wrong));
      return found?.[1] ?? steps;
    }),
  }));
  return { mutationCount, survivors };
}
