/** Tests the checks of code and logs, and the generated types, on models that include other models. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { compileErrors } from "../../conformance/compare/compile-errors.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-components-"));
afterAll(() => rmSync(home, { recursive: true }));

function write(name: string, text: string): string {
  writeFileSync(path.join(home, name), text);
  return path.join(home, name);
}

async function run(...args: string[]) {
  const host = { ...createFakeHost(new Map(), { columns: 300 }), ...disk };
  const exit = await main(args, host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}
const result = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });

write(
  "counter.spec",
  `model Counter
param Max = 2
state n: 0..Max = 0
state mode: Open | Shut = Open
action add when mode = Open bound n < Max { n += 1 }
action shut when mode = Open { mode := Shut }
action open when mode = Shut { mode := Open; n := 0 }
invariant Small: n <= Max`,
);
const counters = write(
  "counters.spec",
  `use "./counter.spec"
model Counters
param Top = 2
include Counter as X with { Max = Top }
include Counter as Y`,
);
write(
  "voter.spec",
  `model Voter
param Clients = 1
type Tag = symmetric t[1..2]
message Ask { tag: Tag } from Client to Server
message Vote from Server to Client
network unordered capacity 2 overflow block
process Server as server {
  durable voted: Option<Client> = None
  on Ask from client { if voted = None { voted := Some(client); reply Vote } }
}
process Client as c[1..Clients] {
  durable phase: Idle | Asked | Won = Idle
  action ask(tag in Tag) when phase = Idle { phase := Asked; send Ask { tag } to server }
  on Vote { phase := Won }
}
invariant Backed: forall c in Client: c.phase = Won → server.voted = Some(c)`,
);
const voters = write(
  "voters.spec",
  `use "./voter.spec"
model Voters
include Voter as A
include Voter as Model
process Client as own { durable done: Bool = False
  action finish { done := True } }`,
);

const system = (name: string, reset: string) =>
  write(
    `${name}.mjs`,
    `const actions = (X) => ({
  [X + ".add"]: (s) => { if (!s[X].shut) s[X].n++; },
  [X + ".shut"]: (s) => { s[X].shut = true; },
  [X + ".open"]: (s) => { if (s[X].shut) { s[X].shut = false; ${reset} } },
});
const shown = (X, { n, shut }) => ({ [X + ".n"]: n, [X + ".mode"]: X + (shut ? ".Shut" : ".Open") });
export default { model: "counters.spec", system: {
  start: () => ({ X: { n: 0 }, Y: { n: 0 } }),
  actions: { ...actions("X"), ...actions("Y") },
  shows: (s) => ({ ...shown("X", s.X), ...shown("Y", s.Y) }),
} };`,
  );

const protocol = (name: string, store: string) =>
  write(
    `${name}.mjs`,
    `const server = (X) => ({
  recover: (disk) => ({ voted: disk.voted ?? null }),
  step({ voted }, { type, from }) {
    if (type !== X + ".Ask" || voted !== null) return;
    return { state: { voted: from }, store: ${store}, send: { type: X + ".Vote", to: from } };
  },
});
export default { model: "voters.spec", processes: { "A.Server": server("A"), "Model.Server": server("Model") } };`,
  );

it("compares a system whose names are qualified", async () => {
  expect(await run("compare", system("counts", "s[X].n = 0;"))).toEqual(result(0, "X.Small, Y.Small"));
  expect(await run("compare", system("keeps", 'if (X === "X") s[X].n = 0;'))).toEqual(result(12, "Y.n"));
});

it.each([["compare"], ["simulate", "--seeds", "2"]])("checks the processes of two instances: %s", async (...args) => {
  expect(await run(...args, protocol("stores", "{ voted: from }"))).toMatchObject({ exit: 0 });
  const forgets = protocol("forgets", 'X === "A" ? { voted: from } : undefined');
  expect(await run(...args, forgets)).toEqual(result(12, "Model.server.voted on disk"));
});

it("names the parameter that a log has to grow, and grows only that one", async () => {
  const mapping = write("map.mjs", "export default { read: (action) => ({ key: 1, action }) };");
  const check = (component: string, ...grow: string[]) => {
    const log = write(`${component}.log`, `${component}.add\n`.repeat(3));
    return run("conform", counters, log, "--map", mapping, ...grow.flatMap((name) => ["--grow", name]));
  };
  expect(await check("Y")).toEqual(result(3, '`grow: ["Top", "Y.Max"]`'));
  expect(await check("Y", "Y.Max")).toEqual(result(0, "Y.Max 2 → 4"));
  expect(await check("X", "Top")).toEqual(result(0, "Top 2 → 4"));
  expect(await check("X", "Y.Max")).toMatchObject({ exit: 12 });
});

it("checks a log in Lockstep's format", async () => {
  const logOf = (voted: string) => {
    const logged = { variables: ["voted", "phase"], args: false, msg: false, pre: false, faults: true };
    const lines = [
      {
        trace: "lockstep/1",
        model: "Voters",
        constants: { "A.Clients": 2 },
        nodes: ["A.server", "A.c1", "A.c2", "Model.server", "Model.c1", "own"],
        logged,
        order: ["lines"],
      },
      { node: "A.c2", i: 1, action: "ask", set: { phase: "A.Asked" } },
      { node: "A.server", i: 1, action: "on A.Ask", set: { voted } },
      { end: { "A.c2": 1, "A.server": 1 } },
    ];
    return write(`${voted}.jsonl`, lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  };
  expect(await run("conform", voters, logOf("A.c2"))).toEqual(result(0, "conforms to Voters"));
  expect(await run("conform", voters, logOf("A.c1"))).toMatchObject({ exit: 12 });
});

it("names each component's network, and never suggests a parameter that `with` binds", async () => {
  const { text } = await run(voters, "--set", "A.Clients=3");
  expect(text).toContain("in flight on Model.network");
  expect(text).toMatch(/walks with A\.network\.capacity=3/);
  expect((await run(counters)).text).not.toContain("--grow X.Max");
});

it("generates types with qualified names", { tags: ["slow"] }, async () => {
  const files = new Map<string, string>();
  for (const [name, model] of Object.entries({ voters, counters })) {
    const out = path.join(home, `${name}.types.ts`);
    expect(await run("types", model, "--out", out)).toMatchObject({ exit: 0 });
    files.set(`${name}.ts`, readFileSync(out, "utf8"));
  }
  const code = `import { lockstep, type Process } from "lockstep";
import { type A, type Client, Voters } from "./voters.ts";
const server: Process<A.Server<string>> = {
  recover: () => ({ voted: null }),
  step: (_, input) => (input.type === "A.Ask" ? { send: { type: "A.Vote", to: input.from } } : undefined),
};
lockstep(Voters, { "A.Server": server });
export const own: A.Server["nodes"]["Client"][0] & Client["name"] = "own";`;
  files.set("right.ts", code).set("wrong.ts", code.replace("A.Vote", "Model.Vote"));
  expect([...new Set(compileErrors(files).map((error) => error.split(":")[0]))]).toEqual(["wrong.ts"]);
});
