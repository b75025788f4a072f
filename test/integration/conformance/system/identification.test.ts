/** Tests the identification of hidden state on random machines, against a plain search over pairs of states. */
import { setTimeout } from "node:timers/promises";
import { expect, it } from "vitest";
import { createRandom } from "../../../../src/conformance/simulation/index.ts";
import { lockstep, simulate } from "../../../../src/index.ts";
import { slowIf } from "../../../tiers.ts";
import { definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

const names = ["a", "b", "c"];
/** The next state by state and call. In a model, a bound cuts the calls that have none. */
type Table = readonly (readonly (number | undefined)[])[];
const lookOf = (n: number) => n % 3 === 2;

function randomMachine(seed: number, size: number) {
  const random = createRandom(seed);
  const isCut = (n: number, call: number) => seed % 2 === 0 && call > 0 && n > 0 && random.chance(0.15);
  // The first call reaches every state.
  const table = Array.from({ length: size }, (_, n) =>
    names.map((_, call) =>
      isCut(n, call) ? undefined : call === 0 && n + 1 < size ? n + 1 : random.between(0, size - 1),
    ),
  );
  const actions = names.map((name, call) => {
    const column = table.map((row) => row[call] ?? size);
    return `action ${name} bound [${column}][n + 1] < ${size} { n := [${column}][n + 1]; shown := n mod 3 = 2 }`;
  });
  return { table, text: `state n: 0..${size} = 0\nstate shown: Bool = False\n${actions.join("\n")}` };
}

/** Whether some calls that the model allows from `from` make the system look different from `other`. */
function differs(model: Table, from: number, system: Table, other: number): boolean {
  const pairs = new Map([[`${from} ${other}`, [from, other]]]);
  for (const [one, two] of pairs.values()) {
    if (lookOf(one) !== lookOf(two)) return true;
    for (const [call, to] of model[one].entries())
      if (to !== undefined && system[two][call] !== undefined)
        pairs.set(`${to} ${system[two][call]}`, [to, system[two][call]]);
  }
  return false;
}

/** Every change of one transition to a state that looks the same. A call that the model cuts keeps the system's state. */
function mutantsOf(table: Table): readonly Table[] {
  const total = table.map((row, n) => row.map((to) => to ?? n));
  return table.flatMap((row, n) =>
    row.flatMap((to, call) =>
      [...table.keys()]
        .filter((wrong) => to !== undefined && wrong !== to && lookOf(wrong) === lookOf(to))
        .map((wrong) => total.with(n, total[n].with(call, wrong))),
    ),
  );
}

const systemOf = (table: Table, others: object, runs: number[][] = []) => ({
  start: () => ({ n: 0, calls: runs[runs.push([]) - 1] }),
  actions: Object.fromEntries(
    names.map((name, call) => [name, (s) => s.calls.push(call) && Object.assign(s, { n: table[s.n][call] })]),
  ),
  shows: ({ n }) => ({ shown: lookOf(n) }),
  uncompared: ["n"],
  ...others,
});
const passes = (text: string, system) =>
  toured(text, system).then(
    () => true,
    (error) => (error.checks?.[0].verdict === "violated" ? false : Promise.reject(error)),
  );
const reasons = ({ notChecked }) => notChecked.map(({ name, reason }) => `${name}: ${reason}`).join("\n");

for (const seed of [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]) {
  const size = seed <= 2 ? 4 : 6;

  it(`finds every wrong transition of random machine ${seed} with \`complete\``, slowIf(seed > 2), async () => {
    const { table, text } = randomMachine(seed, size);
    const { states, obstacle } = (await toured(text, systemOf(table, { complete: true }))).system.identification;
    const isMinimal = table.every((_, one) =>
      table.every((_, other) => one === other || differs(table, one, table, other)),
    );
    expect(states === size, obstacle).toBe(isMinimal);
    // Otherwise these systems have more states than the guarantee covers.
    for (const mutant of isMinimal ? mutantsOf(table) : [])
      expect(await passes(text, systemOf(mutant, { complete: true })), JSON.stringify(mutant)).toBe(
        !differs(table, 0, mutant, 0),
      );
  });

  it(`finds nearly every wrong transition of random machine ${seed} by default`, slowIf(seed > 1), async () => {
    const { table, text } = randomMachine(seed, size);
    const wrong = mutantsOf(table).filter((mutant) => differs(table, 0, mutant, 0));
    let survivors = 0;
    for (const mutant of wrong) if (await passes(text, systemOf(mutant, { randomCalls: 100 }))) survivors++;
    expect(survivors).toBeLessThanOrEqual(Math.floor(wrong.length / 25));
  });

  it(`tells the target of each call from each similar state of random machine ${seed}`, async () => {
    const [{ table, text }, runs] = [randomMachine(seed, 12), [] as number[][]];
    const { identification, runs: total } = (await toured(text, systemOf(table, { complete: true }, runs))).system;
    expect([identification.made, total]).toEqual([identification.sequences, runs.length]);
    const told = new Set<string>();
    for (const calls of runs) {
      const states = [0];
      for (const call of calls) states.push(table[states.at(-1)][call]);
      for (const [at, call] of calls.entries())
        for (const other of table.keys())
          for (let [n, next] = [other, at + 1]; n !== undefined && next < states.length; n = table[n][calls[next++]])
            if (lookOf(n) !== lookOf(states[next])) told.add(`${states[at]} ${call} ${other}`);
    }
    const wanted = table.flatMap((row, n) =>
      row.flatMap((to, call) =>
        [...table.keys()].flatMap((other) =>
          to !== undefined && differs(table, to, table, other) ? `${n} ${call} ${other}` : [],
        ),
      ),
    );
    expect(wanted.filter((one) => !told.has(one))).toEqual([]);
  });
}

it("makes all sequences in few runs, after the same first calls as with `identify: false`", async () => {
  const text =
    "state n: 0..40 = 0\nstate shown: Bool = False\naction a { n := min(n + 1, 40); shown := n = 40 }\naction b { }\naction c { n := 0; shown := False }";
  const table = Array.from({ length: 41 }, (_, n) => [Math.min(n + 1, 40), n, 0]);
  const run = async (others) => {
    const runs = [];
    const system = { ...systemOf(table, others, runs), shows: ({ n }) => ({ shown: n === 40 }) };
    return { result: await toured(text, system), runs };
  };
  const [chained, toursOnly] = [await run({}), await run({ identify: false })];
  const { sequences, made } = chained.result.system.identification;
  expect([made, sequences > 120]).toEqual([sequences, true]);
  expect(chained.runs.slice(0, toursOnly.runs.length)).toEqual(toursOnly.runs);
  expect(chained.runs.length - toursOnly.runs.length).toBeLessThan(sequences / 10);
  expect(reasons(chained.result)).not.toContain("hidden state");
  expect(reasons(toursOnly.result)).toContain("hidden state after each call: `identify` is false");
  expect((await rejectionOf(run({ identify: false, complete: true }))).text).toContain("remove one of them");
});

const breakerModel = `state isTripped: Bool = False
state failures: 0..4 = 0
action fail when not isTripped { isTripped := failures = 3; failures := (failures + 1) mod 4 }
action succeed when not isTripped { failures := 0 }
action trip { isTripped := True; failures := 0 }
action reset { isTripped := False }`;

/** `damage` is what the named call leaves in the count of a tripped breaker. */
const breaker = (damage: Record<string, number> = {}) => {
  const closed = {
    fail: (s) => Object.assign(s, { isTripped: s.failures === 3, failures: (s.failures + 1) % 4 }),
    succeed: (s) => (s.failures = 0),
    trip: (s) => Object.assign(s, { isTripped: true, failures: 0 }),
  };
  const handlers = Object.entries(closed).map(([name, work]) => [
    name,
    (s) => (s.isTripped ? Object.assign(s, { failures: damage[name] ?? s.failures }) : work(s)),
  ]);
  return {
    start: () => ({ isTripped: false, failures: 0 }),
    actions: { ...Object.fromEntries(handlers), reset: (s) => (s.isTripped = false) },
    shows: ({ isTripped }) => ({ isTripped }),
    uncompared: ["failures"],
  };
};

it.each([1, 2, 3])("finds a wrong value where the model holds a variable constant, on seed %i", async (seed) => {
  const check = (damage) => lockstep(definitionOf(breakerModel, breaker(damage)), {}, { seed });
  await check({});
  for (const name of ["fail", "succeed", "trip"])
    expect((await rejectionOf(check({ [name]: 1 }))).checks[0].verdict).toBe("violated");
});

it.each([
  ["never ends an urgent action", "urgent action spin when isTripped and failures > 0 { }"],
  ["fails", "urgent action spill when isTripped and failures > 0 { failures += 4 }"],
])("passes if the model %s only in a state that it never reaches", async (_, action) => {
  const { sequences, made } = (await toured(`${breakerModel}\n${action}`, breaker())).system.identification;
  expect([made, sequences > 0]).toEqual([sequences, true]);
});

it.each([
  ["an entry of a map", "Map<1..2, 0..3> = { k: 0 for k in 1..2 }", "misses[1]", "misses[2]"],
  ["a field of a record", "{ a: 0..3, b: 0..3 } = { a: 0, b: 0 }", "misses.a", "misses.b"],
])("finds a wrong value where the model holds only %s constant", async (_, declaration, own, other) => {
  const text = `state isTripped: Bool = False
    state misses: ${declaration}
    action fail when not isTripped { isTripped := ${own} = 3; ${own} := (${own} + 1) mod 4 }
    action succeed when not isTripped { ${own} := 0 }
    action reset { isTripped := False }
    action count { ${other} := (${other} + 1) mod 4 }`;
  const system = (damage) => {
    const {
      actions: { trip: _, ...actions },
      ...others
    } = breaker(damage);
    return { ...others, actions: { ...actions, count: Object }, uncompared: ["misses"] };
  };
  const check = (damage, seed) => lockstep(definitionOf(text, system(damage)), {}, { seed });
  await check({}, 1);
  for (const seed of [1, 2, 3])
    for (const name of ["fail", "succeed"])
      expect((await rejectionOf(check({ [name]: 1 }, seed))).checks[0].verdict).toBe("violated");
});

it("gives up a wrong value that leads to countless states, and says so", async () => {
  const text = `${breakerModel.replace("action reset { isTripped := False }", "")}
    state dropped: 0..1000000000 = 0
    action reset when isTripped { dropped += failures }`;
  const { actions, ...others } = breaker();
  const system = { ...others, actions: { ...actions, reset: Object }, uncompared: ["failures", "dropped"] };
  expect((await toured(text, system)).notChecked.map(({ name }) => name)).toContain("further wrong values of failures");
});

const dieModel = `state face: 0..5 = 0
state marked: Bool = False
ghost wasMarked: Bool = False
action roll { pick n in 0..5 { face := n } }
action mark { wasMarked := marked; marked := not marked }`;

const die = (roll: (s) => number) => ({
  start: () => ({ face: 0, marks: 0 }),
  actions: { roll: (s) => (s.face = roll(s)), mark: (s) => s.marks++ % 2 === 1 },
  shows: ({ face }) => ({ face }),
  uncompared: ["marked"],
  answers: ["wasMarked"],
});

it("makes all sequences if the system chooses at random, or by history that the model lacks", async () => {
  const random = createRandom(1);
  for (const roll of [() => random.between(0, 5), ({ marks }) => marks % 6])
    for (const complete of [false, true]) {
      const { sequences, made } = (await toured(dieModel, { ...die(roll), complete })).system.identification;
      expect([made, sequences > 0]).toEqual([sequences, true]);
    }
});

it("is undecided if the system does not repeat a choice that a sequence needs", async () => {
  let rolls = 0;
  const system = die(() => Number(rolls++ === 0));
  const [{ verdict, reason }] = (await failureOf(dieModel, system)).checks;
  expect(verdict).toBe("undecided");
  expect(reason).toMatch(/\d+ of \d+ sequences that identify hidden state left.*write `identify: false`$/);
  rolls = 0;
  await toured(dieModel, { ...system, identify: false });
});

const flag = { start: () => ({ on: false }), shows: ({ on }) => ({ on }), complete: true };

it.each([
  ["choices", "state on: Bool = False\naction a { pick b in Bool { on := b } }", { a: (s) => (s.on = !s.on) }],
  [
    "unshown",
    "process P as p { durable on: Bool = False\n action a { on := True } }\nfault pause { total: 1 }",
    { a: (s) => (s.on = true), pause: Object, resume: Object },
  ],
])("states no guarantee because of %s", async (obstacle, text, actions) => {
  const result = await toured(text, { ...flag, actions });
  expect(result.system.identification).toEqual(expect.objectContaining({ obstacle }));
  expect(reasons(result)).toContain("the guarantee of `complete`");
});

it("states no guarantee if a bound makes one position like two that differ, nor for walks", async () => {
  const text = "state n: 0..2 = 0\nghost low: Bool = False\naction a bound n < 2 { low := n = 0; n += 1 }";
  const system = {
    start: () => ({ n: 0 }),
    actions: { a: (s) => s.n++ === 0 },
    uncompared: ["n"],
    answers: ["low"],
    complete: true,
  };
  expect((await toured(text, system)).system.identification.obstacle).toBe("bounds");
  expect(reasons(await simulate(definitionOf(text, system), { seeds: 2 }))).toContain("only `compare` gives it");
});

it("states no guarantee if invalid arguments are only sampled", async () => {
  const text =
    "state open: Set<1..5000, 1> = {}\naction add { insert 100 into open }\naction close(id in open) { remove id from open }";
  const actions = { add: (s) => s.add(100), close: (s, { id }) => s.delete(id) };
  const { identification } = (
    await toured(text, { start: () => new Set(), actions, shows: (open) => ({ open }), complete: true })
  ).system;
  expect([identification.obstacle, identification.states]).toEqual(["sampled", undefined]);
});

it("is undecided if the time limit ends the sequences", { tags: "slow" }, async () => {
  const { table, text } = randomMachine(1, 12);
  const before = (await toured(text, systemOf(table, { identify: false }))).system.runs;
  const runs = [];
  const base = systemOf(table, {}, runs);
  const shows = (s) => (runs.length > before ? setTimeout(300).then(() => base.shows(s)) : base.shows(s));
  const { checks } = await rejectionOf(lockstep(definitionOf(text, { ...base, shows }), {}, { maxTime: 10 }));
  expect(checks[0].verdict).toBe("undecided");
  expect(checks[0].reason).toMatch(/time limit.*write `identify: false`$/);
});

it("is inconclusive with `complete` if it is not finished", async () => {
  const { table, text } = randomMachine(1, 6);
  const { system } = await toured(text, systemOf(table, { complete: true }));
  const runs = [];
  const base = systemOf(table, { complete: true, unknown: () => true }, runs);
  const late = (work) => (s) => (runs.length < system.runs ? work(s) : Promise.reject(new Error("timed out")));
  const actions = Object.fromEntries(Object.entries(base.actions).map(([name, work]) => [name, late(work)]));
  expect((await failureOf(text, { ...base, actions }, { accept: ["unknown-outcome"] })).checks[0].reason).toContain(
    "`complete` is set, but",
  );
});

it("names an uncompared variable that no calls reveal", async () => {
  const text =
    "state on: Bool = False\nstate spare: Bool = False\naction a { on := not on }\naction b { spare := not spare }";
  const result = await toured(text, {
    ...flag,
    actions: { a: (s) => (s.on = !s.on), b: Object },
    uncompared: ["spare"],
  });
  expect(result.system.identification).toMatchObject({ unrevealed: ["spare"], states: 2 });
});

it("says that an earlier call may have damaged an uncompared variable that the last call reads", async () => {
  const text = `state n: 0..2 = 0
state full: Bool = False
action add when not full { n += 1; full := n = 2 }
action clear { n := 0; full := False }`;
  const [add, clear] = [(s) => s.n < 2 && s.n++, (s) => (s.n = 0)];
  const reportOf = async (actions) => {
    const parts = { start: () => ({ n: 0 }), shows: ({ n }) => ({ full: n === 2 }), uncompared: ["n"] };
    return (await failureOf(text, { ...parts, actions: { add, clear, ...actions } })).text;
  };
  const note = "an earlier call may have left a wrong value in the uncompared n";
  expect(await reportOf({ clear: (s) => (s.n %= 2) })).toContain(note);
  // The first call fails, so there is no earlier one.
  expect(await reportOf({ add: (s) => (s.n = 2) })).not.toContain(note);
  // `clear` fails, and does not read `n`.
  expect(await reportOf({ clear: (s) => s.n < 2 && clear(s) })).not.toContain(note);
});

it("works with `settle` and `overlap`", async () => {
  const { table, text } = randomMachine(1, 4);
  const base = systemOf(table, { complete: true, settle: 1, randomCalls: 20 });
  const actions = Object.fromEntries(
    Object.entries(base.actions).map(([name, work]) => [name, async (s) => work(await s)]),
  );
  const { identification, overlaps } = (await toured(text, { ...base, actions })).system;
  expect([identification.made, overlaps.total > 0]).toEqual([identification.sequences, true]);
});

it("recommends `simulate` if the tours do not finish", async () => {
  const { table, text } = randomMachine(1, 12);
  const { text: report } = await rejectionOf(lockstep(definitionOf(text, systemOf(table, {}), { maxStates: 1 })));
  expect(report).toContain("use `simulate` with `seeds`");
});

it("makes all sequences although a few replies are lost", async () => {
  const { table, text } = randomMachine(1, 12);
  const base = systemOf(table, { unknown: () => true });
  let calls = 0;
  const lossy = (work) => (s) => (work(s) && ++calls % 50 === 0 ? Promise.reject(new Error("no reply")) : undefined);
  const actions = Object.fromEntries(Object.entries(base.actions).map(([name, work]) => [name, lossy(work)]));
  const { identification, unknown } = (await toured(text, { ...base, actions })).system;
  expect([identification.made, unknown.calls > 0]).toEqual([identification.sequences, true]);
});
