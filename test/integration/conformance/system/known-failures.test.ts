/** Tests `continue` and `knownFailures`, saved tests after a change of the model, and the time limit of shrinking. */
// @module-tag essential
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, vi } from "vitest";
import { lockstep, simulate } from "../../../../src/index.ts";
import { newFolder } from "../../../compat/fixtures.ts";
import { counter, counterModel, definitionOf, rejectionOf } from "./systems.ts";

const model = `param Max = 3
state n: 0..Max = 0
action set(next in 0..Max) { n := next }
action clear { n := 0 }`;

/** `isWrong` says which calls of `set` are ignored. */
const cell = (isWrong: (n: number, to: number) => boolean, others = {}, clear = (s) => (s.n = 0)) => ({
  start: () => ({ n: 0 }),
  actions: { set: (s, { next: to }) => isWrong(s.n, to) || Object.assign(s, { n: to }), clear },
  shows: ({ n }) => ({ n }),
  ...others,
});

/** Writes a test as a formatter may have left it. */
function saved(replay: readonly string[], options = ""): string {
  const file = join(newFolder(), "known.test.ts");
  const list = replay.map((text) => `'${text}'`).join(", ");
  writeFileSync(
    file,
    `it(\`the bug\`, async (): Promise<void> => { await lockstep(d, {}, { ${options} replay: [${list}] }) })`,
  );
  return file;
}
const oneToTwo = ['set {"next":1}', 'set {"next":2}'];
const isOneToTwo = (n: number, to: number) => n === 1 && to === 2;
const violations = ({ checks }) => checks.filter(({ verdict }) => verdict === "violated").map(({ reason }) => reason);

describe.each([
  ["compare", (definition, options = {}) => lockstep(definition, {}, options)],
  ["simulate", (definition, options = {}) => simulate(definition, { seeds: 20, ...options })],
])("%s", (_, check) => {
  it("continues to each distinct failure, and gives a line to the same one elsewhere", async () => {
    const clear = (s) => (s.n === 3 ? Promise.reject(new Error("boom")) : Object.assign(s, { n: 0 }));
    const system = cell((n, to) => n > 0 && n < 3 && to === 0, { overlap: false, skipShows: false }, clear);
    const error = await rejectionOf(check(definitionOf(model, system), { continue: true }));
    expect(violations(error).sort()).toEqual([
      "after set(0), the system differs from the model",
      expect.stringContaining("the handler of clear threw Error: boom"),
    ]);
    expect(error.text).toMatch(/also fails in this way at the end of set\([12]\); set\(0\)/);
    expect(error.text).toContain("in 2 ways");
    expect(violations(await rejectionOf(check(definitionOf(model, system))))).toHaveLength(1);
  });

  it("passes with a known failure, and names it", async () => {
    const { checks, notChecked } = await check(
      definitionOf(model, cell(isOneToTwo, { knownFailures: [saved(oneToTwo)] })),
    );
    expect(checks).toContainEqual(
      expect.objectContaining({ name: "still has the known failure: the bug", verdict: "holds" }),
    );
    expect(notChecked).toContainEqual(
      expect.objectContaining({ name: "set(2) after set(1)", reason: expect.stringContaining("known.test.ts") }),
    );
  });

  it.each([
    ["other arguments", 1, 3],
    ["another position", 3, 2],
  ])("finds another bug in the same action with %s", async (_, from, value) => {
    const system = cell((n, to) => isOneToTwo(n, to) || (n === from && to === value), {
      knownFailures: [saved(oneToTwo)],
    });
    const { text } = await rejectionOf(check(definitionOf(model, system)));
    expect(text).toMatch(new RegExp(`after set\\(${value}\\).* n ${from} ${value} `));
  });

  it("fails once a known failure passes", async () => {
    const { text } = await rejectionOf(
      check(
        definitionOf(
          model,
          cell(() => false, { knownFailures: [saved(oneToTwo)] }),
        ),
      ),
    );
    expect(text).toMatch(/1 known failure passes now.*known.test.ts: the bug.*take the file out of `knownFailures`/);
  });

  it("replays a known failure at the size at which it was saved", async () => {
    const knownFailures = [saved(['set {"next":5}'], 'set: { Max: "5" },')];
    await check(
      definitionOf(
        model,
        cell((_, to) => to === 5, { knownFailures }),
      ),
    );
    expect(
      (
        await rejectionOf(
          check(
            definitionOf(
              model,
              cell(() => false, { knownFailures }),
            ),
          ),
        )
      ).text,
    ).toContain("passes now");
  });
});

describe("a known failure", () => {
  const withKnown = (isWrong, ...knownFailures) => definitionOf(model, cell(isWrong, { knownFailures }));

  it("passes as a test while the bug exists, and leaves other tests alone", async () => {
    const file = saved(oneToTwo);
    await lockstep(withKnown(isOneToTwo, file), {}, { replay: oneToTwo });
    await expect(
      lockstep(
        withKnown(() => false, file),
        {},
        { replay: oneToTwo },
      ),
    ).rejects.toThrow("passes now");
    await expect(lockstep(withKnown(isOneToTwo, file), {}, { replay: ["clear {}", ...oneToTwo] })).rejects.toThrow(
      "after set(2)",
    );
  });

  const counting =
    "state n: 0..2 = 0\nghost size: 0..2 = 0\naction add when n < 2 { n += 1; size := n }\naction clear { n := 0 }";
  const add = (s) => (s.n < 2 ? ++s.n : 0);
  const losing = (s) => (s.n = s.n === 2 ? 1 : 0);

  it.each([
    [
      "a wrong answer",
      ["add {}"],
      {
        add: (s) => [0, s.isUsed ? 1 : 7, 2][add(s)],
        clear: (s) => Object.assign(s, { isUsed: s.isUsed || s.n > 0, n: 0 }),
      },
      "the answer of add",
    ],
    [
      "damage from an earlier call",
      ["add {}", "clear {}", "add {}"],
      {
        add: (s) => (s.isDamaged ? 0 : add(s)),
        clear: (s) => Object.assign(s, { isDamaged: s.isDamaged || s.n === 1, n: 0 }),
      },
      "clear after add",
    ],
  ])("does not hide the positions behind %s", async (_, calls, actions, avoided) => {
    const definition = (more) =>
      definitionOf(
        counting,
        counter({ add, ...actions, ...more }, { answers: ["size"], knownFailures: [saved(calls)], randomCalls: 200 }),
      );
    const { system, notChecked } = await lockstep(definition({}));
    expect(system.tours.positions).toBeGreaterThanOrEqual(3);
    expect(notChecked[0].name).toBe(avoided);
    await expect(
      lockstep(definition({ clear: (s) => (s.n === 2 ? losing(s) : (actions.clear ?? losing)(s)) })),
    ).rejects.toThrow("after clear");
  });

  it("avoids the step that does the damage, and not one that repeats after it", async () => {
    const actions = {
      add: (s) => (s.isDamaged && s.n === 1 ? 0 : add(s)),
      clear: (s) => Object.assign(s, { isDamaged: s.isDamaged || s.n === 1, n: 0 }),
    };
    const knownFailures = [saved(["add {}", "clear {}", "add {}", "add {}"])];
    const { system, notChecked } = await lockstep(
      definitionOf(counting, counter(actions, { answers: ["size"], knownFailures })),
    );
    expect([system.tours.positions, notChecked[0].name]).toEqual([3, "clear after add"]);
  });

  it("does not adopt another bug that shows without its detour", async () => {
    const system = cell(
      (n, to) => isOneToTwo(n, to),
      { knownFailures: [saved(["clear {}", ...oneToTwo])] },
      (s) => Object.assign(s, { n: 0, isCleared: true }),
    );
    const set = (s, args) =>
      s.isCleared || args.next !== 1 || s.n > 0 ? system.actions.set(s, args) : Promise.reject(new Error("new"));
    await expect(lockstep(definitionOf(model, { ...system, actions: { ...system.actions, set } }))).rejects.toThrow(
      "Error: new",
    );
  });

  it.each([false, true])("with a wrong answer still overlaps that call, whose race is %s", async (isRacy) => {
    async function slowAdd(s) {
      const { n } = s;
      await null;
      if (isRacy && n === 1) s.n = n;
      return [0, 1, 7][add(s)];
    }
    const others = {
      answers: ["size"],
      knownFailures: [saved(["add {}", "add {}"])],
      randomCalls: 300,
      overlap: ["add"],
    };
    const check = lockstep(definitionOf(counting, counter({ add: slowAdd }, others)));
    if (isRacy) await expect(check).rejects.toThrow("no order of add and add");
    else expect((await check).system.overlaps.total).toBeGreaterThan(20);
  });

  it("is avoided everywhere only if it is a race", async () => {
    const entry = { file: saved(oneToTwo), everywhere: true };
    await expect(lockstep(withKnown((n, to) => isOneToTwo(n, to) || to === 3, entry))).rejects.toThrow("after set(3)");
  });

  it("leaves the check undecided if nothing else can be called", async () => {
    const definition = withKnown(() => true, ...[1, 2, 3].map((next) => saved([`set {"next":${next}}`])));
    await expect(lockstep(definition)).rejects.toThrow("inconclusive");
  });

  it("does not excuse a failure at an earlier step", async () => {
    await expect(lockstep(withKnown((n, to) => n === 0 && to === 1, saved(oneToTwo)))).rejects.toThrow("after set(1)");
  });

  it("is undecided if the model no longer has its calls", async () => {
    const { text } = await rejectionOf(lockstep(withKnown(() => false, saved(["gone {}"]))));
    expect(text).toContain('no longer allows the calls of the known failure "the bug"');
  });

  it("is avoided within an overlap, where another call may lead to its position", async () => {
    const waiting = cell(isOneToTwo, { knownFailures: [saved(oneToTwo)], randomCalls: 300 });
    const actions = {
      ...waiting.actions,
      set: (s, args) => Promise.resolve().then(() => waiting.actions.set(s, args)),
    };
    expect((await lockstep(definitionOf(model, { ...waiting, actions }))).system.overlaps.total).toBeGreaterThan(50);
  });

  it("covers a race at every position only if the definition says so", async () => {
    async function add(s) {
      const { n } = s;
      await null;
      if (n < s.max) s.n = n + 1;
    }
    const text = `${counterModel.replace("2", "4")}\naction look { }`;
    const racy = (entry) =>
      definitionOf(
        text,
        counter({ add, look: Object }, { knownFailures: [entry], randomCalls: 300, overlap: ["add", "look"] }),
      );
    const file = saved(["add {}", "+0ms add {}", "50 times"]);
    await expect(lockstep(racy(file))).rejects.toThrow("no order of add and add");
    const { notChecked } = await lockstep(racy({ file, everywhere: true }));
    expect(notChecked).toContainEqual(
      expect.objectContaining({ name: "add with add", reason: expect.stringContaining("avoided everywhere") }),
    );
  });

  it.each([
    ["const a = 1;", "has no saved test"],
    ["lockstep(", "has a syntax error"],
    ["lockstep(d, {}, { replay: steps })", "`replay` must be a list of texts"],
    ['lockstep(d, {}, { replayFormat: "lockstep/calls/99", replay: [] })', "a newer version"],
    [undefined, "there is no such file"],
  ])("is refused if its file has %j", async (text, message) => {
    const file = join(newFolder(), "t.mjs");
    if (text) writeFileSync(file, text);
    expect((await rejectionOf(lockstep(withKnown(isOneToTwo, file)))).text).toContain(message);
  });
});

describe("a saved test whose action has got a parameter", () => {
  const changed = model.replace("next in 0..Max", "mode in 1..9, next in 0..Max");
  const withModes = (bad: readonly number[], others = {}) => {
    const system = cell(() => false, others);
    const set = (s, { next: to, mode }) => (isOneToTwo(s.n, to) && bad.includes(mode)) || Object.assign(s, { n: to });
    return definitionOf(changed, { ...system, actions: { ...system.actions, set } });
  };

  it("tries each of its values", async () => {
    await expect(lockstep(withModes([9]), {}, { replay: oneToTwo })).rejects.toThrow("after set(9, 2)");
    expect((await lockstep(withModes([]), {}, { replay: oneToTwo })).system.runs).toBe(45);
  });

  it("is a known failure for exactly the values that fail", async () => {
    const { notChecked } = await lockstep(withModes([2, 9], { knownFailures: [saved(oneToTwo)] }));
    expect(
      notChecked
        .map(({ name }) => name)
        .filter((name) => name.startsWith("set"))
        .sort(),
    ).toEqual([2, 9].flatMap((bad) => Array.from({ length: 9 }, (_, at) => `set(${bad}, 2) after set(${at + 1}, 1)`)));
  });
});

it("stops shrinking at its time limit", async () => {
  const uptime = process.uptime.bind(process);
  let [starts, late] = [0, 0];
  const clock = vi.spyOn(process, "uptime").mockImplementation(() => uptime() + late);
  // Each start takes five seconds on that clock, and the failure needs a long run.
  const start = () => {
    [starts, late] = [starts + 1, late + 5];
    return { n: 0, calls: 0 };
  };
  const system = cell(
    () => false,
    { start, skipShows: false },
    (s) => (s.n = ++s.calls > 10 ? 1 : 0),
  );
  const error = await rejectionOf(simulate(definitionOf(model, system))).finally(() => clock.mockRestore());
  expect(error.text).toContain("shrinking was cut short");
  expect(starts - error.result.system.runs).toBeLessThan(8);
});
