/** Tests that every way to search names a capacity exactly if it has dropped or blocked a send. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { checkSafety } from "../../../../src/checker/driver/search/safety.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { createSession } from "../../../e2e/docs/session.ts";
import { idle } from "../../../fuzz/dead-data/compare.ts";
import { modelIn } from "../../../fuzz/soundness/examine.ts";

const model = (network: string, step: string, rest = "") => `model M
param Room = 2
message Note from Source to Sink
network ${network}
process Source as source {
  durable count: 0..3 = 0
  ${step}
}
process Sink as s[1..2] ordered { durable got: Bool = False  on Note { got := True } }
define first = Sink[1]
terminal when True
${rest}`;
const sends = (count: number, body = "send Note to first") => `action go when count < ${count} { count += 1; ${body} }`;

async function expectInEveryWay(text: string, expected: unknown, verdict = "holds") {
  const session = createSession();
  session.files.set("m.spec", text);
  for (const way of ["--engine interpreter", "--reduce off --symmetry off", "--reduce auto --symmetry auto"]) {
    const [result] = JSON.parse((await session.run(["m.spec", "--json", ...way.split(" ")])).output).results;
    expect([result.verdict, result.fullNetworks], way).toEqual([verdict, expected]);
  }
}

describe.each(["drop", "block"] as const)("overflow %s", (overflow) => {
  const named = [{ bound: "Room = 2", parameters: ["Room"], overflow, network: 1 }];
  const network = (kind: string) => `${kind} overflow ${overflow}`;
  const unordered = network("unordered capacity Room");

  it.each([
    ["a network that only becomes full", unordered, sends(2), false],
    ["one message too many", unordered, sends(3), true],
    ["a broadcast that fits", unordered, sends(1, "broadcast Note"), false],
    ["a broadcast that fits in part", unordered, sends(1, "send Note to first; broadcast Note"), true],
    ["channels that only become full", network("fifo capacity Room each"), sends(2, "broadcast Note"), false],
    ["a channel with one message too many", network("fifo capacity Room each"), sends(3), true],
    ["a set that has the message already", network("set capacity Room"), sends(3, "broadcast Note"), false],
    ["a send that a guard prevents", unordered, sends(3, "require count < 3; send Note to first"), false],
    [
      "a send that is dropped in no step",
      unordered,
      sends(3, "send Note to first; require count < 3"),
      overflow === "block",
    ],
  ])("%s", async (title, declaration, step, isNamed) => {
    // Its three messages never fit, so the action never runs.
    const neverRuns = overflow === "block" && title === "a broadcast that fits in part";
    await expectInEveryWay(model(declaration, step), isNamed ? named : undefined, neverRuns ? "warning" : "holds");
  });

  it("is kept in a checkpoint, and merged from workers", { tags: "slow" }, async () => {
    const dials = "process Dial as d[1..5] { durable x: 0..6 = 0  action up when x < 6 ∧ source.count = 3 { x += 1 } }";
    const source = { file: "m.spec", text: model(unordered, sends(3), dials).replace("durable count", "shared count") };
    const options = { symmetry: "off", workers: 2 } as const;
    expect((await check(source, options)).fullNetworks).toEqual(named);
    const disk = mkdtempSync(join(tmpdir(), "lockstep-full-"));
    onTestFinished(() => rmSync(disk, { recursive: true, force: true }));
    expect(await check(source, { ...options, disk, maxStates: 5000 })).toMatchObject({
      verdict: "inconclusive",
      fullNetworks: named,
    });
    expect(await check(source, { ...options, disk, resume: true })).toMatchObject({
      verdict: "holds",
      fullNetworks: named,
    });
  });

  it("is found although partial-order reduction delivers each message early", async () => {
    for (const [count, expected] of [
      [2, []],
      [3, named],
    ] as const) {
      const text = model(network("fifo capacity Room each"), sends(count));
      const partialOrder = { attempts: [{ startsAt: 0, work: () => 1e6 }], shortensUntil: 0 };
      const request = { engine: "compiled", exact: false, continue: false, deadlock: false, partialOrder } as const;
      const { verdict } = await checkSafety(createMachine(modelIn(text)), request, new Supervisor(idle));
      expect(verdict).toMatchObject({ partialOrder: { searches: 1 }, statistics: { fullNetworks: expected } });
    }
  });
});

it("names a capacity that only dead messages fill", async () => {
  const text = model("unordered capacity Room overflow block", sends(3)).replace("{ got := True }", "{ }");
  const { reduced, fullNetworks } = await check({ file: "m.spec", text }, { reduce: "auto" });
  expect([reduced?.messages, fullNetworks?.length]).toEqual([["Note"], 1]);
});

it("names a capacity that keeps a connection from being reset", async () => {
  const step = `${sends(1, "send Note to first; send Note to first")}  on disconnect { }`;
  const text = model("fifo capacity Room overflow drop", step, "fault disconnect { total: 1 }");
  await expectInEveryWay(text, [expect.objectContaining({ overflow: "drop" })]);
});

it("lists the capacity with the cuts, counts no step as cut, and fails no strict run", async () => {
  const session = createSession();
  const family = "check sizes for Room in 1..2 { } expect holds";
  session.files.set("m.spec", model("unordered capacity Room overflow drop", sends(3, "broadcast Note")));
  session.files.set("f.spec", `${session.files.get("m.spec")}${family}`);
  expect(await session.run(["m.spec"])).toMatchObject({
    code: 0,
    output: expect.stringMatching(/steps beyond Room\b/),
  });
  expect((await session.run(["m.spec", "--verbose"])).output).toContain("Room = 2 (dropped a send)");
  expect((await session.run(["m.spec", "--max-depth", "3"])).output).toContain("steps beyond Room");
  expect((await session.run(["f.spec", "--all"])).output).toContain("steps beyond Room");
  const [result] = JSON.parse((await session.run(["m.spec", "--json"])).output).results;
  expect(result).toMatchObject({ cut: 0, fullNetworks: [{ parameters: ["Room"] }] });
  expect(result.cutBy).toBeUndefined();
});
