/**
 * Generates initial values, and resets volatile state after a crash. An initial value may read variables that are
 * initialized earlier.
 */
import { attackerStart } from "./attacker.ts";
import { truth, value } from "./expressions.ts";
import { hiddenStarts, type Reset } from "./faults.ts";
import { type Env, type Expr, envIn, having, named, type State, same, type Value } from "./state.ts";
import { valuesOf, write } from "./types.ts";
import { type Field, type GenContext, type Kind, local, scopeOf, type World, withKnown } from "./world.ts";

/** The possible initial values of a field. */
interface Start {
  readonly owner: Kind | undefined;
  readonly text: string;
  readonly values: (env: Env) => readonly Value[];
}

/** In initialization order. */
export type Starts = ReadonlyMap<Field, Start>;

const ranks = { state: 0, durable: 1, shared: 1, volatile: 2, ghost: 3 };

const isReset = ({ faults }: World, { storage }: Field, owner: Kind | undefined): boolean =>
  storage === "volatile" &&
  faults.some(({ kind, of }) => (kind === "crash" || kind === "restart") && of.some((one) => one === owner));

export function declareStarts(gen: GenContext): Starts {
  const { dice, world, fresh } = gen;
  const starts = new Map<Field, Start>();
  const earlier = (fields: readonly Field[]) =>
    fields.filter((field) => starts.has(field) && field.storage !== "ghost");
  const all = [undefined, ...world.kinds].flatMap((owner) =>
    (owner?.fields ?? world.state).map((field) => ({ owner, field })),
  );
  let maxCombinations = gen.isLarge ? 16 : 8;
  for (const { owner, field } of all.toSorted((a, b) => ranks[a.field.storage] - ranks[b.field.storage])) {
    const kinds = world.kinds.map((kind) => ({ ...kind, fields: [], timers: [], tasks: [] }));
    const blind: GenContext = { ...gen, world: { ...world, kinds, state: earlier(world.state), messages: [] } };
    const scope = scopeOf(gen, "formula", owner && { ...owner, fields: earlier(owner.fields) });
    const { type } = field;
    const one = value(blind, scope, type, 1);
    const [name, values] = [fresh("x"), valuesOf(type)];
    const combinations = values.length ** (owner?.sort.members.length ?? 1);
    if (one && isReset(world, field, owner) && dice.chance(25)) {
      // A set that can be empty when the field is reset. It is kept only if the model still has an initial state.
      const needed = truth(blind, scope, 0);
      starts.set(field, {
        owner,
        text: `in { ${name} for ${name} in ${write(type)} where ${name} = ${one.text} and ${needed.text} }`,
        values: (env) => (needed.of(env) ? [one.of(env)] : []),
      });
      if (allStarts(world, starts).length > 0) continue;
    }
    if (one && !(combinations <= maxCombinations && dice.chance(25))) {
      starts.set(field, { owner, text: `= ${one.text}`, values: (env) => [one.of(env)] });
      continue;
    }
    maxCombinations /= combinations;
    const where = truth(blind, withKnown(scope, local(name, type)), 0);
    starts.set(
      field,
      one && dice.chance(40)
        ? {
            owner,
            text: `in { ${name} for ${name} in ${write(type)} where ${name} = ${one.text} or ${where.text} }`,
            values: (env) => values.filter((item) => same(item, one.of(env)) || where.of(named(env, name, item))),
          }
        : { owner, text: `in ${write(type)}`, values: () => values },
    );
  }
  return starts;
}

/**
 * Adds a variable whose initial value is out of range unless an `initially` condition excludes that state. Returns
 * its declaration and the condition, or undefined if the model has no suitable variable to copy.
 */
export function declareGuardedStart({
  world,
}: GenContext): (Expr & { readonly declaration: string; readonly source: string }) | undefined {
  const source = world.state.find(
    ({ type, storage }) => storage === "state" && type.kind === "int" && type.low < type.high,
  );
  if (source?.type.kind !== "int") return undefined;
  const { low, high } = source.type;
  return {
    source: source.name,
    declaration: `state copyOfStart: ${low}..${high - 1} = ${source.name}`,
    text: `${source.name} < ${high}`,
    of: ({ state }) => (state.at[source.name] as number) < high,
  };
}

const started = (states: readonly State[], { name }: Field, { values }: Start, self?: string): readonly State[] =>
  states.flatMap((state) =>
    values(envIn(state, { orderShows: false }, self)).map((one) => having(state, self ? `${self}.${name}` : name, one)),
  );

export function allStarts(world: World, starts: Starts): readonly State[] {
  const timers = world.kinds.flatMap((kind) =>
    kind.sort.members.flatMap((member) => kind.timers.map(({ name }) => [`${member}.${name}`, null])),
  );
  let states: readonly State[] = hiddenStarts(world).map((hidden) => ({
    at: {
      ...hidden,
      ...attackerStart(world),
      ...Object.fromEntries(timers),
      ...(world.wide && { [world.wide.name]: 0 }),
      ...(world.rounds !== undefined && { round: 0, "!over": false }),
    },
    networks: world.networks.map(() => []),
  }));
  for (const [field, start] of starts)
    for (const self of start.owner?.sort.members ?? [undefined]) states = started(states, field, start, self);
  return states;
}

/**
 * The states after a reset: volatile fields take any initial value, volatile timers stop, and tasks return to their
 * first step. A branch fails at a field whose set of initial values is empty.
 */
export function restored(world: World, starts: Starts, state: State, member: string): readonly Reset[] {
  const kind = world.kinds.find(({ sort }) => sort.members.includes(member))!;
  const still = kind.timers
    .filter(({ storage }) => storage === "volatile")
    .reduce((at, { name }) => having(at, `${member}.${name}`, null), state);
  const fresh = kind.tasks.reduce((at, { name, steps }) => having(at, `${member}!${name}`, steps[0]!), still);
  const reset = (from: Reset, field: Field): readonly Reset[] => {
    const states = from === "failed" ? [] : started([from], field, starts.get(field)!, member);
    return states.length > 0 ? states : ["failed"];
  };
  return kind.fields
    .filter(({ storage }) => storage === "volatile")
    .reduce<readonly Reset[]>((branches, field) => branches.flatMap((from) => reset(from, field)), [fresh]);
}
