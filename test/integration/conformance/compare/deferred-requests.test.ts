/** Tests that the default rule lets code defer a hidden request, but not invent one. */
import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { lockstep, type Process, simulate } from "../../../../src/index.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { listed, verdictOf } from "./box-verdict.ts";
import { inlineModels } from "./inline-model.ts";

const modelOf = inlineModels();
const requests = (...types: string[]) => types.flatMap((type) => [1, 2].map((id) => ({ type, id, from: "client" })));
const walk = (model: string, Box: Process) =>
  simulate({ model, processes: { Box: { matching: "inferred", ...Box } } }, { seeds: 2 });

describe("a write buffer", () => {
  const model = modelOf(`model Cell
process Box as box {
  durable cell: 0..2 = 0
  volatile out: 0..2 = 0
  action put(id in 1..2) { cell := id }
  action get { out := cell }
  action flush { }
}
fault crash { total: 1 }`);
  const buffer = (flushesOn: string): Process => ({
    uncompared: ["cell"],
    inputs: () => [...requests("put", "enqueue"), ...listed("get", "flush")()],
    recover: ({ cell = 0 }) => ({ cell, out: 0, pending: 0 }),
    step(before, { type, id }) {
      if (type === "put" || type === "enqueue") return { state: { ...before, pending: id } };
      if (type !== "get" && type !== "flush") return undefined;
      const state = type === flushesOn ? { ...before, cell: before.pending || before.cell, pending: 0 } : before;
      return { state: type === "get" ? { ...state, out: state.cell } : state, store: { cell: state.cell } };
    },
  });

  it.each(["flush", "get"])("may be written at the request %s", { tags: "slow" }, async (type) => {
    expect(await verdictOf(model, buffer(type))).toBe("passes");
    await walk(model, buffer(type));
  });
});

describe("a lock with a hidden holder", () => {
  const model = modelOf(`model Door
process Box as box {
  volatile holder: 0..2 = 0
  volatile last: 0..2 = 0
  action acquire(id in 1..2) when holder = 0 { holder := id }
  action release(id in 1..2) when holder = id { holder := 0; last := id }
}`);
  const lock = (checksHolder: boolean): Process => ({
    uncompared: ["holder"],
    inputs: () => requests("acquire", "release"),
    recover: () => ({ queue: [], last: 0 }),
    step({ queue, last }, { type, id }) {
      if (type === "acquire" && !queue.includes(id)) return { state: { queue: [...queue, id], last } };
      const mayRelease = checksHolder ? queue[0] === id : queue.length > 0;
      return type === "release" && mayRelease ? { state: { queue: queue.slice(1), last: id } } : undefined;
    },
  });

  it("may grant a waiting request at a release", async () => {
    expect(await verdictOf(model, lock(true))).toBe("passes");
    await walk(model, lock(true));
  });

  it("may not take the request with another argument", async () => {
    expect(await verdictOf(model, lock(false))).toContain("acquire(2) · release(2)");
    await expect(walk(model, lock(false))).rejects.toThrow("acquire");
  });
});

it("notes a limit on the search for invented requests", { tags: "slow" }, async () => {
  const model = modelOf(`model Dial
process Box as box {
  volatile armed: Bool = False
  volatile angle: 0..600 = 0
  action arm { armed := True }
  action turn when angle < 600 { angle += 1 }
}`);
  const Box = `{
    matching: "inferred",
    uncompared: ["armed"],
    inputs: () => ${JSON.stringify(listed("arm", "turn")())},
    recover: () => ({ armed: false, angle: 0 }),
    step: ({ armed, angle }, { type }) => ({ state: { armed: armed || type === "arm", angle: angle + (type === "turn" && angle < 600) } }),
  }`;
  writeFileSync(`${model}.mjs`, `export default { model: ${JSON.stringify(model)}, processes: { Box: ${Box} } };`);
  const session = createSession(300);
  for (const path of [model, `${model}.mjs`]) session.files.set(path, readFileSync(path, "utf8"));
  const { code, text } = await session.run(["compare", `${model}.mjs`]);
  expect(text).toContain("beyond the first 1,000 states");
  expect(code).toBe(0);
});

describe("a hidden set", () => {
  const model = modelOf(`model Marks
process Box as box {
  volatile marked: Set<1..2> = {}
  volatile out: Bool = False
  action mark(id in 1..2) { marked := marked ∪ {id} }
  action clear(id in 1..2) { marked := marked ∖ {id} }
  action query(id in 1..2) { out := id in marked }
}`);
  const Box: Process = {
    uncompared: ["marked"],
    recover: () => ({ bits: 0, out: false }),
    step({ bits, out }, { type, id }) {
      if (type === "query") return { state: { bits, out: (bits & id) > 0 } };
      return id && { state: { bits: type === "mark" ? bits | id : bits & ~id, out } };
    },
  };

  it("needs no more product states if its requests are listed", async () => {
    const { pairs } = await lockstep(model, { Box });
    const inputs = () => requests("mark", "clear", "query");
    const options = { maxStates: pairs + 1 };
    expect(await lockstep(model, { Box: { ...Box, inputs } }, options)).toMatchObject({ pairs });
  });
});
