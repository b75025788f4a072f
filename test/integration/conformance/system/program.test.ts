/** Tests a `system` that is a program. The programs run inside the test; `test/e2e/cli/system-program.test.ts` starts real ones. */
import { expect, it } from "vitest";
import { programProcess } from "../../../../src/conformance/compare/index.ts";
import { lockstep, simulate } from "../../../../src/index.ts";
import { type Behaviour, statefulProgram } from "../compare/stateful-program.ts";
import { definitionOf, rejectionOf } from "./systems.ts";

type Data = ReturnType<typeof JSON.parse>;

/** A program whose nodes show all their data. `step` changes the data, and returns the effects. */
const served = (boot: (disk: Data, me: Data) => Data, step: (data: Data, input: Data) => Data, behaviour?: Behaviour) =>
  statefulProgram((disk, me) => {
    const data = boot(disk, me);
    return { step: (input) => step(data, input), show: () => data };
  }, behaviour);

const defined = (model: string, { process }: { process: object }, options: object = {}) =>
  definitionOf(model, { ...process, ...options } as never);
const checked = (...given: Parameters<typeof defined>) => lockstep(defined(...given));
const failure = (...given: Parameters<typeof defined>) => rejectionOf(checked(...given));

const tank = `param Max = 2
state level: 0..Max = 0
ghost accepted: Bool = False
action fill(by in 1..2) when level + by <= Max { level += by; accepted := True }
action drain { level := 0 }`;
const answers = ["accepted"];

const set = (data: Data, fields: object): void => void Object.assign(data, fields);

const tankProgram = (after: (data: Data, input: Data) => Data = () => {}, behaviour?: Behaviour) =>
  served(
    (_, { parameters }) => ({ level: 0, max: parameters.Max }),
    (data, input) => {
      data.accepted = input.type === "fill" && data.level + input.by <= data.max;
      data.level = input.type === "drain" ? 0 : data.level + (data.accepted ? input.by : 0);
      return after(data, input);
    },
    behaviour,
  );

it("serves all runs with one process, and drops each run's node before the next", async () => {
  const ops: string[] = [];
  const program = tankProgram(undefined, { intercept: ({ op = "greet" }) => void ops.push(op) });
  await simulate(defined(tank, program, { answers }), { seeds: 3 });
  expect(ops.join(" ")).toMatch(/^greet( boot( step)+ drop){3}$/);
  expect(program.usage.starts).toBe(1);
});

it("gives each of two concurrent checks its own process", async () => {
  const program = tankProgram();
  const definition = defined(tank, program, { answers, randomCalls: 50 });
  await Promise.all([lockstep(definition), simulate(definition, { seeds: 1 })]);
  expect(program.usage.starts).toBe(2);
});

it.each([
  ["state", (data: Data) => set(data, { level: data.level || 1 }), "after drain, the system differs"],
  ["answer", (data: Data) => set(data, { accepted: true }), "wrong answer to fill"],
])("finds a wrong %s", async (_what, bug, words) => {
  expect((await failure(tank, tankProgram(bug), { answers })).text).toContain(words);
});

it("drives a stateless program, whose state may have private fields", async () => {
  const stateless = (limit: number) => ({
    process: programProcess("./pure", () => ({
      ask(line) {
        const { state, input } = JSON.parse(line);
        if (!input) return { answer: JSON.stringify({ level: 0, limit }) };
        const accepted = input.type === "fill" && state.level + input.by <= state.limit;
        const level = input.type === "drain" ? 0 : state.level + (accepted ? input.by : 0);
        return { answer: JSON.stringify({ state: { ...state, level, accepted } }) };
      },
      end: () => ({}),
      kill() {},
    })),
  });
  await checked(tank, stateless(2), { answers });
  expect((await failure(tank, stateless(3), { answers })).text).toContain("wrong answer to fill");
});

it("names the member in `self`, and reads its variables and its answer under its name", async () => {
  const model = `state free: Bool = True
process Worker as w[1..2] {
  volatile holds: Bool = False
  ghost got: Bool = False
  action take when free { free := False; holds := True; got := True }
  action give when holds { free := True; holds := False }
}`;
  const lock = (answering: (self: string) => string) =>
    served(
      (_, { nodes }) => ({
        free: true,
        ...Object.fromEntries(nodes.Worker.map((name: string) => [name, { holds: false, got: false }])),
      }),
      (data, { type, self }) => {
        if (type === "take") data[answering(self)].got = data.free;
        if (type === "take" ? data.free : data[self].holds) [data.free, data[self].holds] = [!data.free, data.free];
      },
    );
  await checked(model, lock(String), { answers: ["Worker.got"] });
  const wrong = lock(() => "w1");
  expect((await failure(model, wrong, { answers: ["got"] })).text).toContain("wrong answer to take");
});

it("sends ticks and pauses as inputs, and no urgent actions", async () => {
  const model = `process Lease as lease {
  volatile held: Bool = False
  volatile timer age: 0..2
  action take when not held { held := True; start age at 2 }
  urgent action expire when held and expired(age) { held := False; stop age }
}
fault pause { total: 1 }`;
  const types = new Set<string>();
  const lease = (life: number) =>
    served(
      () => ({ held: false, age: 0 }),
      (data, { type }) => {
        types.add(type);
        if (type === "take" && !data.held) [data.held, data.age] = [true, 0];
        if (type === "tick") data.age++;
        if (data.age >= life) data.held = false;
      },
    );
  await checked(model, lease(2));
  expect([...types].sort()).toEqual(["pause", "resume", "take", "tick"]);
  expect((await failure(model, lease(3))).text).toContain("after tick, the system differs");
});

const alarm = `state level: 0..2 = 0
type Bell = Low | Full
ghost rung: Seq<Bell, 2> = []
action fill when level < 2 { level += 1; rung := if level = 2 then [Low, Full] else [] }
action drain { level := 0 }`;
const alarmProgram = (atFull: unknown, otherwise: unknown = []) =>
  served(
    () => ({ level: 0 }),
    (data, { type }) => {
      data.rung = type === "fill" && data.level === 1 ? atFull : (otherwise ?? data.rung ?? []);
      data.level = type === "fill" ? Math.min(data.level + 1, 2) : 0;
    },
  );

it("compares the events that a program shows, also with `complete`", async () => {
  const options = { events: "rung", uncompared: ["level"], complete: true };
  const { system } = await checked(alarm, alarmProgram(["Low", "Full"]), options);
  expect(system).toMatchObject({ identification: { states: 3 } });
  expect(system!.events).toBeGreaterThan(0);
});

it.each([
  ["in the wrong order", alarmProgram(["Full", "Low"]), "emits other events"],
  ["of an earlier call", alarmProgram(["Low", "Full"], null), "emits other events"],
  ["that are no list", alarmProgram("Full"), "must show `rung` as the list"],
])("rejects events %s", async (_what, program, words) => {
  expect((await failure(alarm, program, { events: "rung" })).text).toContain(words);
});

it("compares the events that a program shows at its start", async () => {
  const program = served(() => ({ level: 0, rung: ["Low"] }), Object);
  expect((await failure(alarm, program, { events: "rung" })).text).toContain("rung [Low] []");
});

it("starts a new process after an exception, which may have damaged the old one", async () => {
  const program = tankProgram(({ level }) => {
    if (level === 2) throw new Error("overflow");
  });
  expect((await failure(tank, program, { answers })).text).toContain("overflow");
  expect(program.usage.starts).toBeGreaterThan(5);
});

const store = (header: string, fault: string) => `process Store as ${header} {
  durable items: Seq<1..1, 2> = []
  volatile isDirty: Bool = False
  action add when len(items) < 2 { append 1 to items; isDirty := True }
}
fault ${fault} { total: 2 }`;

it.each(["restart", "crash"])("boots a new node from the stored disk at `fault %s`", async (fault) => {
  const inputs = new Set<string>();
  const storing = (effects: object) =>
    served(
      ({ items = [] }) => ({ items, isDirty: false }),
      (data, { type, from }) => {
        inputs.add(`${type} from ${from}`);
        if (type !== "add" || data.items.length === 2) return undefined;
        [data.items, data.isDirty] = [[...data.items, 1], true];
        return effects;
      },
    );
  const { notChecked } = await checked(store("store", fault), storing({ append: { items: [1] } }));
  expect(notChecked).toContainEqual(expect.objectContaining({ name: "the end of the process at a crash" }));
  expect([...inputs].sort()).toEqual(["add from client", "restart from system"]);
  const { text } = await failure(store("store", fault), storing({ store: { items: [1] } }));
  expect(text).toMatch(/after restart, the system differs from the model \d steps/);
});

it.each([
  ["a restart of one of several members", store("s[1..2]", "restart"), "can only restart as a whole"],
  ["a parameter that hides a field", "state n: 0..1 = 0\naction set(type in 0..1) { n := type }", "rename the"],
])("refuses %s before it starts the program", async (_what, model, words) => {
  const program = tankProgram();
  expect((await failure(model, program)).text).toContain(words);
  expect(program.usage.starts).toBe(0);
});

it.each([
  ...Object.entries({
    overlap: ["fill"],
    unknown: Boolean,
    settle: 5,
    skipShows: true,
    start: Object,
    actions: {},
    shows: {},
    stop: Object,
  }),
])("refuses `%s`", async (name, value) => {
  const { text } = await failure(tank, tankProgram(), { answers, [name]: value });
  expect(text).toContain(`\`${name}\` cannot be used with a program, because`);
});

it.each([
  ["a wrapped `step`", tankProgram(), { answers, step: Object }, "do not replace its `recover` or `step`"],
  ["a misspelt option", tankProgram(), { answer: answers }, "did you mean `answers`?"],
  ["a missing answer", tankProgram((data) => void delete data.accepted), { answers }, "does not show `accepted`"],
  ["a missing variable", tankProgram((data) => void delete data.level), { answers }, "no `level`"],
  ["a shown ghost that is not listed", tankProgram(), { answers: [] }, "`accepted`, which is a ghost"],
  ["a timer", tankProgram(() => ({ later: { type: "x", after: 1 } })), { answers }, "the effect `later`"],
  ["a message", tankProgram(() => ({ send: { type: "X", to: "y" } })), { answers }, "the effect `send`"],
])("reports %s as a mistake, not as a finding", async (_what, program, options, words) => {
  const { text, checks } = await failure(tank, program, options);
  expect([text, checks]).toEqual([expect.stringContaining(words), undefined]);
});

it("accepts `uncompared`, `assumeValid`, and options that are turned off", async () => {
  const program = tankProgram((data) => set(data, { accepted: true }));
  await checked(tank, program, { answers, uncompared: ["level"], assumeValid: ["fill"], overlap: false, settle: 0 });
});

const failingAt = (op: string, answer: string) =>
  tankProgram(undefined, { intercept: (request) => (request.op === op ? { answer } : undefined) });
const panic = JSON.stringify({ error: "panic: index out of range", stack: "fill (tank.go:3)\nmain (main.go:9)" });

it.each([
  [
    "boot",
    panic,
    /at the start of a run, `.\/node` failed: panic: .*\n.*\n.* fill \(tank.go:3\)\n +main \(main.go:9\)/,
  ],
  ["drop", "bye", /at the end of a run, `.\/node` answered with invalid JSON.*\n.*"op":"drop".*\n +printed +bye/],
  ["step", "{}", /`.\/node` must answer with `shows`.*"op":"step"/s],
])("explains a bad answer to `%s` that is no finding", async (op, answer, pattern) => {
  const { message, checks } = await failure(tank, failingAt(op, answer), { answers });
  expect([message, checks]).toEqual([expect.stringMatching(pattern), undefined]);
});
