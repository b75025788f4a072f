/** Compares `conform` with the rule for unlogged faults, on generated runs whose nodes declare different `logged.faults`. */
import { expect, it } from "vitest";
import type { LoggedFaults } from "../../../../src/base/log/index.ts";
import { createRandom, type Random } from "../../../../src/conformance/simulation/random.ts";
import { mergeTraces } from "../../../../src/traces/logs/merge/index.ts";
import { conformResult, outcomeOf } from "../../../conform-result.ts";

/** A second `acquire` needs a restart of its node, a second `on Ping` a duplicate, and `on Hello` a restart of `idle`. */
const modelOf = (fault: string, total = 3) => ({
  file: "m.spec",
  text: `model M
    message Ping from Node to Node
    message Hello from Idle to Node
    network unordered capacity 4
    process Node as n[1..2] {
      volatile isHeld: Bool = False
      durable isHeard: Bool = False
      action acquire when not isHeld { isHeld := True }
      action ping(peer in Node) { send Ping to peer }
      on Ping { isHeard := True }
      on Hello { isHeard := True }
    }
    process Idle as idle {
      durable isNew: Bool = True
      on restart { if isNew { isNew := False; broadcast Hello } }
    }
    fault ${fault} { total: ${total} }
    fault duplication { of: {Ping}, total: 1 }`,
});

interface Log {
  readonly file: string;
  readonly lines: readonly (object | string)[];
}

const headerOf = (faults: unknown) => ({
  trace: "lockstep/1",
  model: "M",
  constants: {},
  nodes: ["n1", "n2", "idle"],
  logged: { variables: [], args: true, msg: false, pre: false, faults },
  order: [],
});

/** `restart` stands for the two lines of a logged restart. */
function fileOf(node: string, faults: unknown, ...steps: readonly string[]): Log {
  let i = 0;
  const lines = steps.flatMap((action): readonly object[] =>
    action === "restart"
      ? ["crash", "restart"].map((fault) => ({ fault, node, i }))
      : [{ node, i: ++i, action, ...(action === "ping" && { args: { peer: "n2" } }) }],
  );
  return { file: node, lines: [headerOf(faults), ...lines, { end: { [node]: i } }] };
}

function merged(logs: readonly Log[]): Log {
  const sources = logs.map(({ file, lines }) => {
    const text = lines.map((line) => `${JSON.stringify(line)}\n`).join("");
    return { path: file, open: () => [Buffer.from(text)] };
  });
  let lines: readonly object[] = [];
  mergeTraces(sources, (all) => {
    lines = Array.from(all, ({ text }) => JSON.parse(text));
  });
  return { file: "merged", lines };
}

const declarations: readonly LoggedFaults[] = [
  ...[true, false, false, false],
  ...([[], ["crash", "restart"], ["duplication"], ["restart", "duplication", "crash"]] as const),
];
const claims = (kind: string) => (faults: LoggedFaults) =>
  faults === true || (faults !== false && faults.some((one) => one === kind));

function randomRun(random: Random) {
  const [first, second, third] = [0, 1, 2].map(() => random.pick(declarations)) as LoggedFaults[];
  const stepsOf = () => random.pick([[], ["acquire"], ["restart", "acquire"], ["restart", "acquire", "acquire"]]);
  const [own1, own2] = [stepsOf(), stepsOf()];
  const [hasIdleFile, isGreeted, isDuplicated] = [random.chance(0.5), random.chance(0.3), random.chance(0.3)];
  const files = [
    fileOf("n1", first, "ping", ...own1, ...(isGreeted ? ["on Hello"] : [])),
    fileOf("n2", second, "on Ping", ...own2, ...(isDuplicated ? ["on Ping"] : [])),
    ...(hasIdleFile ? [fileOf("idle", third)] : []),
  ];
  const all = [first!, second!, ...(hasIdleFile ? [third!] : [])];
  const isForbidden =
    (own1.includes("acquire", 2) && claims("restart")(first!)) ||
    (own2.includes("acquire", 2) && claims("restart")(second!)) ||
    (isGreeted && (hasIdleFile ? [third!] : all).some(claims("restart"))) ||
    (isDuplicated && all.some(claims("duplication")));
  return { files: random.chance(0.5) ? files : files.toReversed(), expected: isForbidden ? "rejected" : "accepted" };
}

async function compare(seed: number): Promise<string> {
  const random = createRandom(seed);
  const { files, expected } = randomRun(random);
  const model = modelOf(random.pick(["crash", "restart"]));
  const clients = { file: "clients", lines: [headerOf(false), { end: {} }] };
  const once = merged(files);
  // Merging a merged file, here with a history that speaks for no node, changes no declaration.
  expect(merged([clients, once]).lines[0]).toEqual({ ...once.lines[0]!, source: expect.any(String) });
  for (const logs of [files, [once]]) {
    const result = await conformResult(model, logs);
    expect(outcomeOf(result), `seed ${seed}: ${result.report}`).toBe(expected);
  }
  return expected;
}

it.each([1, 2, 3])("assumes only the faults that no file responsible for them logs, seed %i", async (seed) => {
  await compare(seed);
});

it("does so in many more runs", { tags: "slow" }, async () => {
  const verdicts: string[] = [];
  for (let seed = 4; seed < 65; seed++) verdicts.push(await compare(seed));
  for (const verdict of ["accepted", "rejected"])
    expect(verdicts.filter((one) => one === verdict).length).toBeGreaterThan(15);
});

it.each([[[]], [[{ end: {} }]], [[{ end: { idle: 0 } }]]])(
  "lets a file that ends with %j speak for the network",
  async (end) => {
    const logs = [fileOf("n1", false, "ping"), fileOf("n2", false, "on Ping", "on Ping"), fileOf("idle", false)];
    const verdictWith = async (faults) =>
      outcomeOf(
        await conformResult(modelOf("restart"), [...logs, { file: "proxy", lines: [headerOf(faults), ...end] }]),
      );
    expect([await verdictWith(false), await verdictWith(["duplication"])]).toEqual(["accepted", "rejected"]);
  },
);

const twice = ["acquire", "acquire"];

it("writes the new format only if the nodes differ", () => {
  const header = (faults: LoggedFaults) =>
    merged([fileOf("n1", ["crash", "restart"], "acquire"), fileOf("n2", faults, "acquire")]).lines[0];
  expect(header(["restart", "crash"])).toMatchObject({ trace: "lockstep/1", logged: { faults: ["crash", "restart"] } });
  expect(header(false)).toMatchObject({
    trace: "lockstep/3",
    logged: { faults: { n1: ["crash", "restart"], n2: false, idle: ["crash", "restart"] } },
  });
});

it("names the node whose restart it has assumed", async () => {
  const logs = [fileOf("n1", true, "acquire"), fileOf("n2", false, ...twice)];
  expect((await conformResult(modelOf("restart"), logs)).assumedFaults).toMatchObject([
    { fault: "restart", node: "n2" },
  ]);
});

it("suggests a restart that the node's declaration rules out", async () => {
  const { report } = await conformResult(modelOf("restart"), [fileOf("n1", true, ...twice), fileOf("n2", false)]);
  expect(report).toContain("one unlogged restart is allowed");
});

it("allows a logged restart with a total of 0, although another node logs none", async () => {
  const logs = [fileOf("n1", true, "acquire", "restart", "acquire"), fileOf("n2", false, "acquire")];
  expect(outcomeOf(await conformResult(modelOf("restart", 0), logs))).toBe("accepted");
});

it.each([
  [["restart"], "accepted"],
  [true, "rejected"],
])("with %j, a restart inside an open-ended gap is %s", async (faults, verdict) => {
  const acquire = (i: number) => ({ node: "n1", i, action: "acquire" });
  const lines = [headerOf(faults), acquire(1), { gap: "n1", from: 2 }, acquire(2), { end: { n1: 2 } }];
  const logs = [{ file: "n1", lines }, fileOf("n2", false, "acquire")];
  const model = { file: "m.spec", text: modelOf("restart").text.replace(/action ping.*/, "") };
  expect((await conformResult(model, logs)).verdict).toBe(verdict);
});

it("does not pass a header that declares the faults of an unknown node", async () => {
  const { verdict, report } = await conformResult(modelOf("restart"), fileOf("n1", { m1: true }, "acquire"));
  expect([verdict, report]).toEqual(["unknown", expect.stringContaining("`m1` in the header's `logged.faults`")]);
});
