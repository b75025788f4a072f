/** Tests exact matching, and what inferred matching does with declined, hidden and urgent actions. */
import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { withReplacedCode } from "../../../../src/conformance/compare/index.ts";
import { lockstep, type Process, program, simulate } from "../../../../src/index.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { listed, verdictOf } from "./box-verdict.ts";
import { inlineModels } from "./inline-model.ts";

const modelOf = inlineModels();
const exact = (process: Process): Process => ({ ...process, matching: "exact" });

describe("exact matching", () => {
  const model = modelOf(`model Fuse
process Box as box {
  durable heat: 0..2 = 0
  durable blown: Bool = False
  action surge when not blown { heat += 1; blown := heat = 2 }
  action mend when blown { heat := 0; blown := False }
}
fault crash { total: 1 }`);
  const kept = (state: object) => ({ state, store: state });
  const fuse = (limit: number, mendsOn = ["mend"]): Process => ({
    uncompared: ["heat"],
    recover: ({ heat = 0, blown = false }) => ({ heat, blown }),
    step({ heat, blown }, { type }) {
      if (type === "surge" && !blown) return kept({ heat: heat + 1, blown: heat + 1 === limit });
      return mendsOn.includes(type) && blown ? kept({ heat: 0, blown: false }) : undefined;
    },
  });

  it("tracks an uncompared count", async () => {
    expect(await verdictOf(model, exact(fuse(2)))).toBe("passes");
    expect(await verdictOf(model, fuse(3))).toBe("passes");
    expect(await verdictOf(model, exact(fuse(3)))).toContain("box.blown False True");
  });

  it("rejects an ignored request, and one that nobody made", async () => {
    expect(await verdictOf(model, exact(fuse(2, [])))).toContain("must perform mend");
    expect(await verdictOf(model, exact(fuse(2, ["mend", "restart"])))).toContain("only a request can take");
  });

  it.each([{}, { contract: { any: () => undefined } }])("applies in a simulation with %o", async (rules) => {
    const run = (limit: number) => simulate({ model, processes: { Box: exact(fuse(limit)) }, ...rules }, { seeds: 2 });
    await run(2);
    await expect(run(3)).rejects.toThrow("does not allow");
  });

  it("is inherited by a program", () => {
    expect(withReplacedCode({ Box: exact(fuse(2)) }, { Box: program("./box") }).Box!.matching).toBe("exact");
  });

  const shelf = modelOf(`model Shelf
param Slots = 2
param Most = 2
type Slot = 1..Slots
process Box as box {
  volatile last: Slot = 1
  volatile uses: 0..Most = 0
  action put(slot in Slot) bound uses < Most { last := slot; uses += 1 }
}`);
  const sized = exact({
    recover: () => ({ last: 1, uses: 0 }),
    step: ({ uses }, { type, slot }) =>
      type === "put" && slot <= 2 && uses < 2 ? { state: { last: slot, uses: uses + 1 } } : undefined,
  });

  it("lets the code stop at the model's bounds, although a simulation raises them", async () => {
    expect((await lockstep(shelf, { Box: sized })).cut).toBe(4);
    await simulate({ model: shelf, grow: ["Most"], processes: { Box: sized } }, { seeds: 2 });
  });

  it.each([
    [{ matching: "strict" }, {}, '`matching` of Box must be "exact"'],
    [{ inputs: listed("store") }, {}, "`store` names no action"],
    [{ inputs: listed("put") }, {}, "no field for the parameter `slot`"],
    [{ holds: () => [] }, {}, "in a later step"],
    [{}, { sequences: [["put:", "put+"]] }, "for one of its requests"],
  ])("refuses %o %o", async (fields, options, message) => {
    const definition = { model: shelf, processes: { Box: { ...sized, ...fields } }, ...options };
    await expect(lockstep(definition)).rejects.toThrow(message);
    await expect(simulate(definition)).rejects.toThrow(message);
  });

  it("lets a request send, and a handler be followed by the node's own action", async () => {
    const asking = modelOf(`model Asking
message Ask from Box to Peer
message Yes from Peer to Box
network unordered capacity 1
process Box as box {
  volatile phase: 0..2 = 0
  action ask when phase = 0 { phase := 1; send Ask to peer }
  on Yes { phase := 2 }
  action close when phase = 2 { phase := 0 }
}
process Peer as peer { on Ask { reply Yes } }`);
    const Box = exact({
      recover: () => ({ phase: 0 }),
      step({ phase }, { type }) {
        if (type === "ask" && phase === 0) return { state: { phase: 1 }, send: { type: "Ask", to: "peer" } };
        return type === "Yes" ? { state: { phase: 0 } } : undefined;
      },
    });
    expect(await verdictOf(asking, { ...Box, inputs: listed("ask") })).toBe("passes");
    expect(await verdictOf(asking, Box)).toContain("list those in `inputs`");
  });
});

describe("a hidden request that `inputs` lists", () => {
  const model = modelOf(`model Vault
message Poke from Peer to Box
network unordered capacity 1
process Box as box {
  volatile signed: Bool = False
  volatile open: Bool = False
  action sign when not open { signed := True }
  action unbar when signed and not open { open := True; signed := False }
  action bar when open { open := False }
  on Poke { }
}
process Peer as peer { action poke { send Poke to box } }`);
  type Vault = { signed: boolean; open: boolean; queued: boolean };
  const vault = (change: (state: Vault, type: string) => object | false): Process => ({
    uncompared: ["signed"],
    inputs: listed("sign", "unbar", "bar"),
    recover: () => ({ signed: false, open: false, queued: false }),
    step(state, { type }) {
      const changed = change(state, type);
      if (changed) return changed;
      if (type === "sign" && !state.open) return { state: { ...state, signed: true } };
      if (type === "unbar" && state.signed && !state.open) return { state: { ...state, signed: false, open: true } };
      return type === "bar" ? { state: { ...state, open: false } } : undefined;
    },
  });

  it("is not invented for another request, unless that is declared", async () => {
    const unsigned = vault((state, type) => type === "unbar" && { state: { ...state, signed: false, open: true } });
    expect(await verdictOf(model, unsigned)).toMatch(/can't unbar.* box.open True False match sign · unbar/);
    expect(await verdictOf(model, unsigned, { sequences: [["unbar:", "sign", "unbar"]] })).toBe("passes");
  });

  it("is not invented for a message", async () => {
    const eager = vault((state, type) => type === "Poke" && !state.open && { state: { ...state, signed: true } });
    expect(await verdictOf(model, eager)).toContain("its input does not ask for");
  });

  it.each(["later", "Poke"])("may be deferred until the input %s", async (trigger) => {
    const deferring = vault((state, type) =>
      type === "sign"
        ? { state: { ...state, queued: true }, later: { type: "later", after: 10 } }
        : type === trigger && state.queued && !state.open && { state: { ...state, queued: false, signed: true } },
    );
    expect(await verdictOf(model, deferring)).toBe("passes");
  });
});

describe.each(["", "volatile timer spare: 0..1"])("an urgent action, in a process with `%s`", (timer) => {
  const model = modelOf(`model Printer
process Box as box {
  volatile pages: 0..2 = 0
  volatile busy: Bool = False
  ${timer}
  action add when pages < 2 { pages += 1 }
  action eject when busy { busy := False }
  urgent action feed when pages > 0 and not busy { pages -= 1; busy := True }
}`);
  type Printer = { pages: number; busy: boolean };
  const feed = ({ pages, busy }: Printer) => ({
    state: pages > 0 && !busy ? { pages: pages - 1, busy: true } : { pages, busy },
  });
  const printer = (afterEject: (state: Printer) => object): Process => ({
    recover: () => ({ pages: 0, busy: false }),
    step({ pages, busy }, { type }) {
      if (type === "add" && pages < 2) return feed({ pages: pages + 1, busy });
      if (type === "eject" && busy) return afterEject({ pages, busy: false });
      return type === "wake" ? feed({ pages, busy }) : undefined;
    },
  });

  it.each(["inferred", "exact"] as const)("must follow at once or on a timer (matching: %s)", async (matching) => {
    const verdict = (afterEject: (state: Printer) => object) => verdictOf(model, { ...printer(afterEject), matching });
    expect(await verdict(feed)).toBe("passes");
    expect(await verdict((state) => ({ state, later: { type: "wake", after: 0 } }))).toBe("passes");
    expect(await verdict((state) => (state.pages === 1 ? { state } : feed(state)))).toContain("feed is enabled here");
  });
});

it("explains a request that has the name of the boot input", async () => {
  const model = modelOf(
    "model Fan\nprocess Box as box {\n volatile turns: Bool = False\n action start { turns := True } }",
  );
  const fan = (testsSender: boolean): Process => ({
    inputs: listed("start"),
    recover: () => ({ turns: false }),
    step: (_state, { from }, me) => (testsSender && from === me.name ? undefined : { state: { turns: true } }),
  });
  expect(await verdictOf(model, fan(false))).toContain("which every node gets when it boots");
  expect(await verdictOf(model, fan(true))).toBe("passes");
});

it.each([["compare"], ["simulate", "--seeds", "1"]])("%s counts declined requests in a note", async (...command) => {
  const model = modelOf(`model Lamp
process Box as box {
  volatile lit: Bool = False
  action light { lit := True }
  action dim { lit := False }
}`);
  const Box = `{ matching: "inferred", recover: () => ({ lit: false }), step: (_, { type }) => type === "light" ? { state: { lit: true } } : undefined }`;
  writeFileSync(
    `${model}.mjs`,
    `export default { model: ${JSON.stringify(model)}, processes: { Box: ${Box} }, accept: ["never-exercised dim"] };`,
  );
  const run = (...flags: string[]) => {
    const session = createSession(300);
    for (const path of [model, `${model}.mjs`]) session.files.set(path, readFileSync(path, "utf8"));
    return session.run([...command, `${model}.mjs`, ...flags]);
  };
  const { code, text } = await run();
  expect(text).toMatch(/declined or deferred: dim · never taken: (Box\.)?dim\n/);
  expect(code).toBe(0);
  expect(JSON.stringify(JSON.parse((await run("--json")).output))).toContain(
    '"declinedRequests":[{"process":"Box","action":"dim","declined":1,"hidden":0}]',
  );
});

it("does not let a timer repeat a request", async () => {
  const model = modelOf("model Till\nprocess Box as box {\n volatile n: 0..2 = 0\n action add when n < 2 { n += 1 } }");
  const till = exact({
    recover: () => ({ n: 0 }),
    step: ({ n }, { type }) =>
      type === "add" && n < 2 ? { state: { n: n + 1 }, later: { type: "add", after: 10 } } : undefined,
  });
  expect(await verdictOf(model, till)).toContain("only a request can take");
});

it("lets a chain of timers take an urgent action, but does not wait for a mere heartbeat", async () => {
  const model = modelOf(`model Bell
process Box as box {
  volatile due: Bool = False
  action press when not due { due := True }
  urgent action ring when due { due := False }
}`);
  const later = { type: "beat", after: 10 };
  const bell = (ringsAt: number) =>
    exact({
      recover: () => ({ due: false, beats: 0 }),
      step({ due, beats }, { type }) {
        if (type === "beat") return { state: { due: due && beats !== ringsAt, beats: (beats + 1) % 3 }, later };
        return type === "start" ? { later } : type === "press" ? { state: { due: true, beats } } : undefined;
      },
    });
  expect(await verdictOf(model, bell(2))).toBe("passes");
  expect(await verdictOf(model, bell(3))).toContain("ring is enabled here");
});

it("lets a timer take a hidden request under inferred matching", async () => {
  const model = modelOf(`model Note
process Box as box {
  volatile saved: Bool = False
  volatile closed: Bool = False
  action save { saved := True }
  action close when saved { closed := True }
}`);
  const note: Process = {
    uncompared: ["saved"],
    inputs: listed("save", "close"),
    recover: () => ({ saved: false, closed: false }),
    step({ saved, closed }, { type }) {
      if (type === "start") return { later: { type: "autosave", after: 10 } };
      return { state: type === "close" ? { saved, closed: saved } : { saved: true, closed } };
    },
  };
  expect(await verdictOf(model, note)).toBe("passes");
});
