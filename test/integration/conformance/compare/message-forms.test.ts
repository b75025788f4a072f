/** Tests that an implemented receiver gets a message in the form in which it was sent. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { lockstep, type Process, type Protocol, program, simulate } from "../../../../src/index.ts";

const folder = mkdtempSync(join(tmpdir(), "forms-"));
afterAll(() => rmSync(folder, { recursive: true }));
let files = 0;

function fileWith(text: string, extension = "spec"): string {
  const path = join(folder, `reports-${files++}.${extension}`);
  writeFileSync(path, text);
  return path;
}

const message = "message Report { vote: Option<1..2>, acks: Set<1..3>, by: { a: Bool, b: Bool } } from Source to Sink";
const send = "send Report { vote: None, acks: {1, 2}, by: { a: True, b: True } } to sink";
const canonical = { vote: null, acks: [1, 2], by: { a: true, b: true } };

type Count = (fields: typeof canonical) => number;
const careful: Count = ({ acks }) => new Set(acks).size;
const careless: Count = ({ vote, acks, by }) =>
  vote === null && acks[0] === 1 && Object.keys(by)[0] === "a" ? acks.length : 1;

const sink = (count: Count): Process => ({
  recover: () => ({ size: 0 }),
  step: (_state, input) => (input.type === "Report" ? { state: { size: count(input) } } : undefined),
});

/** The source sends one report in each of these forms. */
const reports = (forms: readonly object[], Sink: Process, network = "unordered capacity 3"): Protocol => ({
  model: fileWith(`model Reports
${message}
network ${network}
process Source as source {
  volatile told: 0..3 = 0
  action tell when told < ${forms.length} { told += 1; ${send} }
}
process Sink as sink {
  volatile size: 0..3 = 0
  on Report { size := len(msg.acks) }
}
terminal when True`),
  processes: {
    Source: {
      recover: () => ({ told: 0 }),
      step: ({ told }, { type }) =>
        type === "tell" && told < forms.length
          ? { state: { told: told + 1 }, send: { type: "Report", to: "sink", ...canonical, ...forms[told] } }
          : undefined,
    },
    Sink,
  },
});

const repeated = { acks: [1, 1, 2] };
const note = /sink\s+receives\s+Report\s+as\s+it\s+was\s+sent/;

describe("a receiver that needs the canonical form", () => {
  it.each([
    ["undefined", { vote: undefined }],
    ["a repeated item", repeated],
    ["a Set", { acks: new Set([1, 2]) }],
    ["another order of items", { acks: [2, 1] }],
    ["another order of keys", { by: { b: true, a: true } }],
  ])("fails on %s", async (_what, form) => {
    await expect(lockstep(reports([form], sink(careless)))).rejects.toThrow(note);
    expect(await lockstep(reports([form], sink(careful)))).toMatchObject({ pairs: 3 });
  });

  it("conforms if it gets that form, also in the replay of an earlier failure", { tags: "slow" }, async () => {
    const { replay } = await lockstep(reports([repeated], sink(careless))).catch((error) => error);
    await expect(lockstep(reports([repeated], sink(careless)), undefined, { replay })).rejects.toThrow(note);
    await lockstep(reports([{}], sink(careless)), undefined, { replay });
    await lockstep(reports([{}], sink(careless)));
  });

  it("fails in a simulation", async () => {
    await expect(simulate(reports([{}, repeated], sink(careless)), { seeds: 3 })).rejects.toThrow(note);
    await simulate(reports([{}, repeated], sink(careful)), { seeds: 3 });
  });

  it("fails as an external program", { tags: "slow" }, async () => {
    const file = fileWith(
      `import { createInterface } from "node:readline";
for await (const line of createInterface({ input: process.stdin })) {
  const { input } = JSON.parse(line);
  console.log(JSON.stringify(!input ? { size: 0 } : input.acks ? { state: { size: input.acks.length } } : null));
}`,
      "mjs",
    );
    const run = (form: object) => lockstep(reports([form], program(`"${process.execPath}" "${file}"`)));
    await expect(run(repeated)).rejects.toThrow(note);
    await run({ acks: new Set([1, 2]) });
  });
});

describe("several forms of one message", { tags: "slow" }, () => {
  const holding = (count: Count): Process => ({
    recover: () => ({ size: 0, queue: [] }),
    holds: ({ queue }) => queue,
    inputs: () => [{ type: "work", from: "client" }],
    step({ size, queue }, input) {
      if (input.type === "Report") return { state: { size, queue: [...queue, input] } };
      return queue.length > 0 ? { state: { size: count(queue[0]), queue: queue.slice(1) } } : undefined;
    },
  });
  const faults = "\nfault duplication { total: 1 }\nfault loss { total: 1 }";

  it.each([
    ["set", sink],
    [`unordered capacity 3${faults}`, sink],
    [`fifo capacity 3${faults}`, sink],
    ["fifo capacity 3", holding],
  ])("arrive with both engines on the network %j", async (network, code) => {
    const run = (count: Count, engine: "tables" | "interpreter") =>
      lockstep(reports([{}, repeated, {}], code(count), network), undefined, { engine });
    await expect(run(careless, "tables")).rejects.toThrow(note);
    await expect(run(careless, "interpreter")).rejects.toThrow(note);
    const { pairs, steps, cut, unsent, never, actions } = await run(careful, "interpreter");
    expect(await run(careful, "tables")).toMatchObject({ pairs, steps, cut, unsent, never, actions });
  });
});

describe("a synchronous round", () => {
  const rounds = (form: (round: number) => object, count: Count): Protocol => ({
    model: fileWith(`model Rounds
${message}
network synchronous rounds 3
process Source as source { on round { ${send} } }
process Sink as sink {
  volatile size: 0..3 = 0
  on round { if inbox(Report)[source] != None { size := 2 } }
}
terminal when True`),
    processes: {
      Source: {
        recover: () => ({}),
        step: (_state, { type, round }) =>
          type === "round" ? { send: { type: "Report", to: "sink", ...canonical, ...form(round) } } : undefined,
      },
      Sink: {
        recover: () => ({ size: 0 }),
        step: (_state, { inbox }) => inbox?.Report && { state: { size: count(inbox.Report.source) } },
      },
    },
  });

  it("delivers the form that the previous round sent", async () => {
    const form = (round: number) => (round === 1 ? repeated : {});
    await expect(lockstep(rounds(form, careless))).rejects.toThrow(note);
    await lockstep(rounds(form, careful));
  });
});
