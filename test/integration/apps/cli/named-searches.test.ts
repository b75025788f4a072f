/** Tests a definition's named `searches`, through the `compare` command, its reports and the `lockstep` function. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { lockstep, type Options, type Protocol } from "lockstep";
import { afterAll, describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { answerPartOf } from "../../../../src/apps/mcp/findings.ts";
import { disk } from "../../../../src/host/host.ts";
import type { CommandEvent } from "../../../../src/runs/listener.ts";
import { createFakeHost, type FakeSettings } from "../../../unit/apps/cli/fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-searches-"));
afterAll(() => rmSync(home, { recursive: true }));

function write(name: string, text: string): string {
  writeFileSync(path.join(home, name), text);
  return path.join(home, name);
}

/** A search has one product state for each position of the knob, and one more after a reset, which writes 0 to the disk. */
const model = write(
  "dial.spec",
  `model Dial
param Last = 1
param Resets = False
param Rings = False
process Knob as knob {
  durable n: 0..Last = 0
  action turn when n < Last { n += 1 }
  action reset when Resets ∧ n > 0 { n := 0 }
  action ring when Rings ∧ n > 0 { n := 0 }
}
terminal when True
check default {} expect holds
check resetting { Resets = True } expect holds
`,
);

/** The knob skips from the position `faulty`. */
const definition = (name: string, settings: string, faulty = -1): string =>
  write(
    `${name}.mjs`,
    `const set = (n) => ({ state: { n }, store: { n } });
const knob = {
  recover: ({ n = 0 }) => ({ n }),
  step({ n }, { type }, { parameters: { Last, Resets } }) {
    if (type === "turn" && n < Last) return set(n === ${faulty} ? 1 : n + 1);
    if (type === "reset" && Resets && n > 0) return set(0);
  },
};
export default { model: ${JSON.stringify(model)}, processes: { Knob: knob }, ${settings} };
`,
  );

const three = `set: { Last: 2 }, searches: { small: {}, long: { set: { Last: 5 } }, reset: { config: "resetting" } }`;
const right = definition("right", three);
const wrong = definition("wrong", three, 3);

async function run(args: readonly string[], settings: FakeSettings = {}) {
  const host = { ...createFakeHost(new Map(), { columns: 200, ...settings }), ...disk };
  const events: CommandEvent[] = [];
  const exit = await main(["compare", ...args], host, (event) => events.push(event));
  return { exit, events, text: host.written.map(({ text }) => text).join("") };
}

const json = async (...args: readonly string[]) => JSON.parse((await run([...args, "--json"])).text).lockstep;
const load = async (file: string): Promise<Protocol> => (await import(file)).default;

describe("the command", () => {
  it("runs every search, and judges the actions across all of them", async () => {
    const { exit, text } = await run([right]);
    expect([exit, text]).toEqual([
      0,
      `✓ right conforms to Dial in every state of 3 searches  0.0 s
  checked   the state and the messages after each of 12 steps of the code
  within    Last=2|5, Resets=False|True, Rings=False
  left out  other combinations of these limits · never taken: ring
`,
    ]);
  });

  it("prints a single search like a definition without searches", async () => {
    const plain = await run([definition("plain", "set: { Last: 5 }", 3)]);
    const single = await run([definition("single", "searches: { only: { set: { Last: 5 } } }", 3)]);
    expect(single.text.replaceAll("single", "plain")).toBe(plain.text);
  });

  it.each([
    [["--search", "long"], 6, ["long"]],
    [["--search", "reset", "--search", "long"], 10, ["long", "reset"]],
    [["--search", "reset", "--set", "Last=3"], 5, ["reset"]],
    [["--set", "Resets=True"], 4, undefined],
    [["--config", "default"], 3, undefined],
    [["--model", model], 3, undefined],
  ])("selects searches with %j", async (args, pairs, names) => {
    const report = await json(right, ...args);
    expect([report.pairs, report.searches?.map(({ name }: { name: string }) => name)]).toEqual([pairs, names]);
  });

  it.each([
    ["", ["small", "long", "reset"]],
    ["set: { Last: 3 }", undefined],
    ["set: { Last: 3 }, searches: { own: {} }", ["own"]],
  ])(
    "runs the searches of a bundled protocol that is spread with { %s } only if they still apply",
    { tags: "slow" },
    async (more, names) => {
      // The build marks bundled protocols in this way.
      const text = `import base from "./right.mjs";
export default { ...base, [Symbol.for("lockstep.bundledProtocol")]: base, ${more} };`;
      const { searches } = await json(write(`spread${more.length}.mjs`, text));
      expect(searches?.map(({ name }: { name: string }) => name)).toEqual(names);
    },
  );

  it("lets a search inherit, replace or remove `within`", async () => {
    const below = (n: number) => `(states) => states.get("knob").n < ${n}`;
    const searches = `searches: { inherits: {}, replaces: { within: ${below(4)} }, removes: { within: null } }`;
    const report = await json(definition("bounded", `set: { Last: 5 }, within: ${below(2)}, ${searches}`));
    expect(report.searches.map(({ pairs }: { pairs: number }) => pairs)).toEqual([2, 4, 6]);
  });

  it("stops at a violation, and names its search in every report", async () => {
    const [test, junit] = [path.join(home, "again.test.ts"), path.join(home, "junit.xml")];
    const { exit, text, events } = await run([wrong, "--test-out", test, "--junit", junit]);
    expect(exit).toBe(12);
    expect(text).toContain(`compare ${wrong} --search long\n`);
    expect(text.match(/wrong does not conform/g)).toHaveLength(1);
    expect((await run([wrong, "--verbose"])).text).toContain("✗ wrong does not conform to Dial in the search long");
    expect(text).toContain("search reset: the check stopped at the first failure");
    expect(readFileSync(test, "utf8")).toContain('search: "long"');
    expect(readFileSync(junit, "utf8")).toMatch(/wrong, search small.*wrong, search long.*<failure/s);
    expect(events.flatMap((event) => answerPartOf(event).results ?? [])).toMatchObject([
      { search: "small", verdict: "holds" },
      { search: "long", verdict: "violated" },
      { verdict: "violated", notRun: ["reset"] },
    ]);
    expect(await json(wrong)).toMatchObject({
      verdict: "violated",
      search: "long",
      within: expect.stringContaining("Last=5"),
      violation: { kind: "model" },
      searches: [{ verdict: "holds" }, { verdict: "violated" }, { name: "reset", verdict: "not run" }],
    });
  });

  it("saves only the values of --set in a test, since the function merges them", async () => {
    const test = path.join(home, "set.test.ts");
    await run([definition("preset", "set: { Last: 5 }", 3), "--set", "Rings=False", "--test-out", test]);
    expect(readFileSync(test, "utf8")).toContain('set: {"Rings":"False"}');
  });

  it("goes on after an inconclusive search, and a later violation prevails", async () => {
    const searches = "set: { Last: 5 }, searches: { short: { maxStates: 3 }, whole: {} }";
    const undecided = await run([definition("limited", searches)]);
    expect([undecided.exit, undecided.text]).toEqual([3, expect.stringContaining("1 of 2 searches passed")]);
    expect((await run([definition("limited-wrong", searches, 3)])).exit).toBe(12);
  });

  it("applies the time limit and an interrupt to all searches together", async () => {
    let seconds = 0;
    const host = { ...createFakeHost(new Map()), ...disk, now: () => 1000 * seconds };
    const kinds: string[] = [];
    // Each search takes 600 seconds, so the third begins after the limit.
    const limited = await main(["compare", right, "--max-time", "1000"], host, (event) => {
      if (event.kind !== "code") return;
      kinds.push(event.result.kind);
      seconds += 600;
    });
    expect([limited, kinds]).toEqual([3, ["holds", "holds", "inconclusive"]]);
    const { exit, text } = await run([right], { interruptAfter: 1 });
    expect([exit, text]).toEqual([130, expect.stringContaining("searches long, reset: interrupted")]);
  });

  it("shows the name of the search in the progress line", async () => {
    expect((await run([right], { isTerminal: true, tick: 400 })).text).toContain("right, search long (2 of 3), ");
  });

  it("stops a search at the memory limit, and has that memory again for the next", { tags: "slow" }, async () => {
    const searches = "searches: { endless: { set: { Last: 10_000_000 } }, short: {} }";
    // Memory is measured between time slices, so the clock must advance.
    const { text } = await run([definition("huge", searches), "--max-memory", "8MiB", "--json"], { tick: 1 });
    expect(JSON.parse(text).lockstep).toMatchObject({
      verdict: "inconclusive",
      limit: "the memory limit was reached",
      searches: [{ verdict: "inconclusive" }, { verdict: "holds" }],
    });
  });

  it.each([
    ["searches: []", "`searches` must be an object with at least one named search"],
    ["searches: {}", "`searches` must be an object with at least one named search"],
    ["searches: { a: 3 }", "in the search `a`: expected an object"],
    ["searches: { a: { sets: {} } }", "in the search `a`: unknown property `sets`; did you mean `set`?"],
    ["searches: { a: { within: false } }", "in the search `a`: `within` must be a function, or null"],
    ["searches: { all: {} }", "this name is reserved"],
    ['searches: { "a b": {} }', "a name must start with a letter"],
    ["searches: { a: {}, b: { set: { Lost: 1 } } }", "in the search `b`: "],
    ['searches: { a: {}, b: { config: "none" } }', "in the search `b`: "],
  ])("rejects `%s` before any search runs", async (settings, message) => {
    const { exit, text } = await run([definition(`bad-${Buffer.from(settings).toString("hex")}`, settings)]);
    expect([exit, text.replace(/\s+/g, " ")]).toEqual([151, expect.stringContaining(message)]);
    expect(text).not.toContain("✓");
  });

  it("rejects an unknown name", async () => {
    expect(await run([right, "--search", "lang"])).toMatchObject({
      exit: 151,
      text: expect.stringContaining("no search `lang`; did you mean `long`? It has small, long, reset"),
    });
  });
});

it("fails if an inherited search sets a parameter that the model lacks", async () => {
  // The mark makes these the searches of the bundled Raft, whose `BatchSize` the dial lacks.
  const file = write(
    "inherited.mjs",
    `import dial from "./right.mjs";
const searches = { small: { config: "resetting" }, batches: { set: { BatchSize: 1 } } };
const bundled = { model: "models/raft.spec", searches };
export default { ...dial, searches: { ...searches }, [Symbol.for("lockstep.bundledProtocol")]: bundled };`,
  );
  expect(await run([file])).toMatchObject({ exit: 151, text: expect.stringContaining("BatchSize") });
  await expect(lockstep(await load(file), {}, { search: "all" })).rejects.toThrow("BatchSize");
});

describe("the function", () => {
  it("runs all named searches, unless the options select", async () => {
    const protocol = await load(right);
    expect(await lockstep({ ...protocol, searches: undefined })).toMatchObject({
      pairs: 3,
      steps: 2,
      cut: 0,
      unsent: 0,
      never: ["reset", "ring"],
    });
    expect(await lockstep(protocol)).toMatchObject({
      pairs: 13,
      never: ["ring"],
      searches: { small: { pairs: 3 }, long: { pairs: 6 }, reset: { never: ["ring"] } },
    });
    expect(await lockstep(protocol, {}, { search: "long", set: { Resets: true } })).toMatchObject({
      pairs: 7,
      never: ["ring"],
    });
  });

  it("rejects with the search and the trace that reproduce a violation", async () => {
    const protocol = await load(wrong);
    const { search, replay } = await lockstep(protocol, {}, { search: "all" }).catch((error) => error);
    expect(search).toBe("long");
    await expect(lockstep(protocol, {}, { search, replay })).rejects.toThrow("does not conform");
    await lockstep(await load(right), {}, { search, replay });
  });

  it.each([
    [{ search: "none" }, "no search `none`"],
    [{ search: [] }, "`search` is []; expected"],
    [{ search: "all", replay: [] }, "a trace of one search"],
    [{ engine: "fast" }, '"tables" or "interpreter"'],
    [{ maxMemory: "2GB" }, "a number of bytes"],
  ])("rejects the options %j", async (options, message) => {
    await expect(lockstep(await load(right), {}, options as Options)).rejects.toThrow(message);
  });
});
