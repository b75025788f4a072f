/** Tests `holds`: messages that the code has received and that stay in flight for the model until it acts on them. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { lockstep, type Process, type Protocol, type Step, simulate } from "../../../../src/index.ts";

const folder = mkdtempSync(join(tmpdir(), "held-"));
afterAll(() => rmSync(folder, { recursive: true }));
let models = 0;

/** The sink keeps the greatest number that it has received, and confirms each new one. */
function modelWith(declarations: string): string {
  const path = join(folder, `maximum-${models++}.spec`);
  writeFileSync(
    path,
    `model Maximum
param Last = 3
message Put { n: 1..Last } from Source to Sink
message Done { n: 1..Last } from Sink to Source
process Source as source {
  durable count: 0..Last = 0
  action put when count < Last { count += 1; send Put { n: if count = 2 then 1 else count } to sink }
  on Done { }
}
process Sink as sink {
  durable best: 0..Last = 0
  on Put { if msg.n > best { best := msg.n; reply Done { n: msg.n } } }
}
${declarations}
terminal when True
`,
  );
  return path;
}

const source: Process = {
  recover: (disk) => ({ count: disk.count ?? 0 }),
  step({ count }, { type }, { parameters }) {
    if (type !== "put" || count >= parameters.Last) return undefined;
    const next = { count: count + 1 };
    return { state: next, store: next, send: { type: "Put", to: "sink", n: next.count === 2 ? 1 : next.count } };
  },
};

type Put = { readonly n: number };
const write = { type: "written", after: [1, 300] } as const;

/** Queues its messages, and writes one at a time. Those that need no write end together with the one before them. */
function sink(bug?: "skips the test" | "drops the queue" | "never writes" | "takes the newest"): Process {
  const skip = (best: number, queue: readonly Put[]) =>
    bug === "skips the test" ? queue : queue.slice(queue.findIndex(({ n }) => n > best) >>> 0);
  return {
    recover: (disk) => ({ best: disk.best ?? 0, queue: [] }),
    holds: ({ queue }) => queue,
    step({ best, queue }, input): Step | undefined {
      if (input.type === "Put") {
        if (queue.length > 0)
          return { state: { best, queue: bug === "takes the newest" ? [input, ...queue] : [...queue, input] } };
        if (input.n <= best) return undefined;
        return { state: { best, queue: [input] }, ...(bug !== "never writes" && { later: write }) };
      }
      if (input.type !== "written") return undefined;
      const [{ n }, ...rest] = queue;
      const left = bug === "drops the queue" ? [] : skip(n, rest);
      const effects = { state: { best: n, queue: left }, store: { best: n }, send: { type: "Done", to: "source", n } };
      return left.length > 0 ? { ...effects, later: write } : effects;
    },
  };
}

const protocolOf = (declarations: string, code = sink(), more: Partial<Protocol> = {}): Protocol => ({
  model: modelWith(declarations),
  processes: { Source: source, Sink: code },
  goal: { missing: () => undefined },
  ...more,
});

/** Runs both engines, which must agree. */
async function compared(protocol: Protocol) {
  const result = await lockstep(protocol);
  expect(await lockstep(protocol, {}, { engine: "interpreter" })).toEqual(result);
  return result;
}

/** Returns the report of a divergence, which both engines must find with the same trace. */
async function divergenceOf(protocol: Protocol): Promise<string> {
  const failure = (engine: "tables" | "interpreter") =>
    lockstep(protocol, {}, { engine }).then(
      () => expect.unreachable("nothing was found"),
      (error: Error & { replay: string[] }) => error,
    );
  const [one, other] = [await failure("tables"), await failure("interpreter")];
  expect(other.replay).toEqual(one.replay);
  await expect(lockstep(protocol, {}, { replay: one.replay })).rejects.toThrow(one.message.slice(0, 30));
  return one.message;
}

const crash = "fault crash { of: Sink, total: 1 }";
const networks = {
  "an unordered network with crashes": `network unordered capacity 4\nfault loss { total: 0 }\n${crash}`,
  "a FIFO network with losses and crashes": `network fifo capacity 3 each\nfault loss { total: 1 }\n${crash}`,
  "an unordered network with duplicates": "network unordered capacity 4\nfault duplication { total: 1 }",
  "a FIFO network with duplicates": "network fifo capacity 4 each\nfault duplication { total: 1 }",
  "a network that keeps every message": `network set\n${crash}`,
  "a network that drops on overflow": "network unordered capacity 2 overflow drop",
  "a network with partitions": "network unordered capacity 4\nfault partition { total: 1 }",
  "connections that are reset": "network fifo capacity 3 each\nfault disconnect { total: 1 }",
};

describe.each(Object.entries(networks))("on %s", { tags: "slow" }, (_name, declarations) => {
  it("code that queues its messages conforms to atomic handlers", async () => {
    // Receiving a message that stays in its network, without any effect, is not a step.
    const never = declarations.includes("network set") ? ["on Done"] : [];
    expect((await compared(protocolOf(declarations))).never).toEqual(never);
  });

  it("a wrong answer to a held message is found", async () => {
    expect(await divergenceOf(protocolOf(declarations, sink("skips the test")))).toContain("takes Put{n: ");
  });

  it("the model accepts the logs of simulated runs", async () => {
    const protocol = protocolOf(declarations, sink(), { runs: { Last: 12 } });
    const { sizes } = await simulate(protocol, { seeds: 20, validate: "all", sizes: [] });
    expect(sizes![0]!.validated.length).toBeGreaterThan(5);
  });
});

const unordered = "network unordered capacity 4";

it("rejects the same code without `holds`", async () => {
  const { holds: _, ...code } = sink();
  expect(await divergenceOf(protocolOf(unordered, code))).toContain("receives Put{n: 1}");
});

it("finds a held message that is dropped, in lock-step and in the logs of simulated runs", async () => {
  const protocol = protocolOf(unordered, sink("drops the queue"), { runs: { Last: 12 } });
  expect(await divergenceOf(protocol)).toContain("source→sink Put");
  await expect(simulate(protocol, { seeds: 20, validate: "all" })).rejects.toThrow("does not allow");
});

it("finds code that holds a message forever", async () => {
  const { goal: _, ...protocol } = protocolOf(`${unordered}\n${crash}`, sink("never writes"));
  expect(await divergenceOf(protocol)).toContain("sink holds Put{n: 1} from source forever");
});

it("requires the held messages of a FIFO channel to take effect in order", async () => {
  const protocol = protocolOf("network fifo capacity 3 each", sink("takes the newest"));
  expect(await divergenceOf(protocol)).toContain("does not allow");
});

it("counts held messages towards the network's capacity", { tags: "slow" }, async () => {
  const { cutBy } = await compared(protocolOf("network unordered capacity 2"));
  expect(JSON.stringify(cutBy)).toContain("capacity");
});

it("cuts the steps that exceed `maxHeld`, and says so", async () => {
  const { cutBy } = await compared(protocolOf(unordered, { ...sink(), maxHeld: 2 }));
  expect(JSON.stringify(cutBy)).toContain("maxHeld: 2");
});

it("does not deliver a held message again in the fault-free phase", async () => {
  const missing = (states: ReadonlyMap<string, { queue: unknown[] }>) =>
    states.get("sink")!.queue.length > 0 ? "the queue is not empty" : undefined;
  const contract: Protocol["contract"] = {
    "no duplicates": ({ after }) => (after.queue?.filter(({ n }: Put) => n === 3).length > 1 ? "twice" : undefined),
  };
  expect((await compared(protocolOf(unordered, sink(), { goal: { missing }, contract }))).cut).toBe(0);
});

it.each([
  [{ holds: () => 3 }, "`holds` of sink must return an array"],
  [{ holds: 3 }, "`holds` of Sink must be a function"],
  [{ maxHeld: 0 }, "`maxHeld` of Sink must be a positive integer"],
])("reports the invalid definition %o", async (change, message) => {
  await expect(lockstep(protocolOf(unordered, { ...sink(), ...(change as object) }))).rejects.toThrow(message);
});
