/** What `compare` and `simulate` check of a protocol by default: its requests, the model's invariants, and unsent messages. */
// @module-tag essential
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { lockstep, type Process, type Protocol, simulate } from "../../../src/index.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-defaults-"));
afterAll(() => rmSync(home, { recursive: true }));

let models = 0;
function modelOf(text: string): string {
  const file = join(home, `model-${models++}.spec`);
  writeFileSync(file, text);
  return file;
}

const textOf = (check: Promise<unknown>): Promise<string> =>
  check.then(
    () => "passes",
    (error: Error) => error.message.replace(/\s+/g, " ").trim(),
  );
const commands = {
  compare: (protocol: Protocol) => textOf(lockstep(protocol)),
  simulate: (protocol: Protocol) => textOf(simulate(protocol, { seeds: 3 })),
};

/** Sells on each request, until it has sold `most`. */
const shop = (most: number, more: Partial<Process> = {}): Process => ({
  recover: () => ({ sold: 0 }),
  step: ({ sold }, { type }) => (type === "sell" && sold < most ? { state: { sold: sold + 1 } } : undefined),
  ...more,
});
const stock = (claims: string, effect = "", variables = "") =>
  modelOf(`model Stock
process Shop as shop {
  volatile sold: 0..3 = 0
  ${variables}
  action sell when sold < 3 {
    sold += 1
    ${effect}
  }
}
${claims}
terminal when True`);
const selling = (model: string, Shop: Process, more: Partial<Protocol> = {}): Protocol => ({
  ...{ model, grow: [], processes: { Shop } },
  ...more,
});

describe.each(Object.entries(commands))("%s", (_name, run) => {
  it("requires the requests of a model without messages, and gives the line that lets the code decline", async () => {
    const model = stock("");
    expect(await run(selling(model, shop(3)))).toBe("passes");
    expect(await run(selling(model, shop(2)))).toMatch(/add to Shop: matching: "inferred",( repeat it: |$)/);
    expect(await run(selling(model, shop(2, { matching: "inferred" })))).toBe("passes");
    expect(await run(selling(model, shop(2, { matching: "exact" })))).toMatch(/^✗(?!.*inferred)/);
  });

  it("names that line if exact matching refuses the definition", async () => {
    const protocol = selling(stock(""), shop(3), { sequences: [["sell:", "sell+"]] });
    expect(await run(protocol)).toContain('add to Shop: matching: "inferred",');
  });

  const handoff = (faults: string, more: Partial<Protocol> = {}): Protocol => ({
    model: modelOf(`model Handoff
message Job from Producer to Worker
message Other from Producer to Worker
network unordered capacity 2
process Producer as producer {
  durable handed: Bool = False
  action hand when not handed { handed := True; send Job to worker }
  action greet when False { send Other to worker }
}
process Worker as worker {
  durable done: Bool = False
  on Job { done := True }
  on Other { done := True }
}
${faults}
terminal when True`),
    grow: [],
    processes: {
      Producer: {
        recover: ({ handed = false }) => ({ handed }),
        step: ({ handed }, { type }) =>
          type === "hand" && !handed
            ? { state: { handed: true }, store: { handed: true }, send: { type: "Job", to: "worker" } }
            : undefined,
      },
      Worker: {
        recover: ({ done = false }) => ({ done }),
        step: (_, { type }) => (type === "Job" ? { state: { done: true }, store: { done: true } } : undefined),
      },
    },
    ...more,
  });
  const crash = "fault crash { of: Producer, total: 1 }";

  it.each([
    ["no rules", {}],
    ["rules", { contract: {} }],
  ])("warns of a message that a crash leaves unsent, in a definition with %s", async (_what, rules) => {
    expect(await run(handoff(crash, rules))).toMatch(
      /`fault crash` \(model-\d+.spec:15\).* add `fault loss`.* accept: \["unsent-message Job"\],/,
    );
    expect(await run(handoff(crash, { ...rules, accept: ["unsent-message Job"] }))).toBe("passes");
    expect(await run(handoff(`${crash}\nfault loss { of: Job, total: 1 }`, rules))).toBe("passes");
    expect(await run(handoff(`${crash}\nfault loss { total: 0 }`, rules))).toBe("passes");
    expect(await run(handoff(`${crash}\nfault loss { of: Other }`, rules))).toContain("unsent-message Job");
  });

  it("does not warn if the model, too, sends in a step of its own", async () => {
    const protocol = handoff(crash, { contract: {} });
    const text = readFileSync(protocol.model as string, "utf8")
      .replace("; send Job to worker", "")
      .replace("when False { send Other", "when handed { send Job");
    const Producer = { ...protocol.processes.Producer!, inputs: () => [{ type: "hand", from: "client" }] };
    const processes = { ...protocol.processes, Producer };
    expect(await run({ ...protocol, model: modelOf(text), processes, sequences: [["hand:", "hand", "greet"]] })).toBe(
      "passes",
    );
  });

  it("does not warn if the node never returns, and has sent nothing", async () => {
    expect(await run(handoff("fault crash { of: Producer, total: 1, restart: False }"))).toBe("passes");
  });
});

it("replays a test that was saved when matching was inferred", async () => {
  const protocol = selling(stock(""), shop(1));
  const replay = ["shop: sell from client", "shop: sell from client"];
  expect(await textOf(lockstep(protocol, {}, { replay, replayFormat: "lockstep/replay/1" }))).toBe("passes");
  expect(await textOf(lockstep(protocol, {}, { replay, replayFormat: "lockstep/replay/2" }))).toMatch(/^✗/);
});

describe.each([
  ["that the model drives", {}],
  ["that are validated", { contract: {} }],
])("in runs %s", (_what, rules) => {
  const run = (model: string, more: Partial<Protocol> = {}, code = shop(3)) =>
    commands.simulate(selling(model, { ...code, matching: "inferred" }, { ...rules, ...more }));

  it.each([
    ["in a state before the last", "invariant Few: shop.sold != 2", "", ""],
    ["of a step", "step invariant Few: old(shop.sold) != 1", "", ""],
    ["in a temporal property", "property Few: always shop.sold != 2", "", ""],
    ["about a ghost", "invariant Few: shop.sales < 2", "sales += 1", "ghost sales: 0..3 = 0"],
  ])("an invariant %s is evaluated, unless it is `unchecked`", async (_which, claim, effect, variables) => {
    const model = stock(`${claim}\ninvariant Other: shop.sold < 9`, effect, variables);
    expect(await run(model, { unchecked: ["Other"] })).toMatch(
      /the invariant Few of Stock is violated.* unchecked: \["Other", "Few"\], repeat it: /,
    );
    expect(await run(model, { unchecked: ["Few"] })).toBe("passes");
    expect(await run(model, { unchecked: "all" })).toBe("passes");
    expect(await run(model, {}, shop(1))).toBe("passes");
  });

  it("an invariant that the configuration expects to fail is left out", async () => {
    expect(await run(stock("invariant Few: shop.sold < 2\ncheck default { } expect violates Few"))).toBe("passes");
  });

  it("an invariant has the definition's values of the parameters that only it reads", async () => {
    const model = stock("param Most = 1\nparam Strict = True\ninvariant Few: Strict => shop.sold <= Most");
    expect(await run(model, { set: { Most: 3 }, grow: undefined })).toBe("passes");
    expect(await run(model, { set: { Strict: false } })).toBe("passes");
    expect(await run(model)).toContain("Few of Stock is violated");
  });

  it("an assertion is evaluated, unless all is `unchecked`", async () => {
    const model = stock("", 'assert sold < 3, "one is left"');
    expect(await run(model)).toMatch(/an assertion of Stock fails.* unchecked: "all", repeat it: /);
    expect(await run(model, { unchecked: "all" })).toBe("passes");
  });

  describe("a ghost that outgrows its type", () => {
    const ghosts = "ghost sales: 0..1 = 0\nghost copy: 0..3 = 0\nghost other: 0..3 = 0";
    const model = (claim: string, effect = "") => stock(claim, `sales += 1\nother += 1\n${effect}`, ghosts);

    it.each([
      ["Counted", "invariant Counted: shop.sales = shop.sold", ""],
      ["Counted", "invariant Counted: shop.copy = shop.sold", "copy := sales"],
      ["assertions", "", 'assert sales = sold, "counted"'],
    ])("leaves %s open, with a warning (%s%s)", async (subject, claim, effect) => {
      const text = model(`${claim}\ninvariant Other: shop.other = shop.sold`, effect);
      const report = await run(text);
      expect(report).toContain(`${subject} could not be evaluated to the end of every run: sales becomes 2`);
      expect(report).toContain(`accept: ["incomplete-simulation ${subject}"],`);
      expect(report).toMatch(/in these runs: Other /);
      expect(await run(text, { accept: [`incomplete-simulation ${subject}`] })).toBe("passes");
    });

    it("does not affect what does not read it", async () => {
      expect(await run(model(""))).toBe("passes");
      expect(await run(model("invariant Counted: shop.sales = shop.sold"), { unchecked: ["Counted"] })).toBe("passes");
      expect(await run(model("invariant Few: shop.sold < 3"))).toContain("Few of Stock is violated");
      expect(await run(model("invariant Few: shop.other < 3"))).toContain("Few of Stock is violated");
      expect(await run(model("", 'assert other < 3, "one is left"'))).toContain("fails: one is left");
    });

    it("does not hide an earlier violation", async () => {
      expect(await run(model("invariant None1: shop.sales = 0"))).toContain("None1 of Stock is violated");
    });
  });

  it("an error in the update of a ghost fails", async () => {
    const model = stock("invariant Few: shop.share < 9", "share := 2 div (2 - sold)", "ghost share: 0..2 = 0");
    expect(await run(model)).toContain("an assertion of Stock fails");
  });

  const counter = (claim: string, ghost = "0..Max") =>
    modelOf(`model Stock
param Max = 2
process Shop as shop {
  volatile sold: 0..1000 = 0
  ghost sales: ${ghost} = 0
  action sell bound sold < Max { sold += 1; sales += 1 }
}
${claim}`);

  it("a parameter that may grow does not make an invariant false", async () => {
    const grow = ["Max"];
    expect(await run(counter("invariant Few: shop.sold <= Max"), { grow }, shop(40))).toBe("passes");
    expect(await run(counter("invariant Few: shop.sold <= 4"), { grow }, shop(40))).toContain(
      "Few of Stock is violated",
    );
  });

  it("a ghost grows with the parameter that sizes it", async () => {
    const model = modelOf(`model Stock
param Max = 2
process Shop as shop {
  volatile sold: 0..1000 = 0
  ghost sales: 0..Max = 0
  action sell when sold < 40 { sold += 1; sales += 1 }
}
invariant Few: shop.sales != 15
terminal when True`);
    const runAll = (most: number) =>
      textOf(
        simulate(selling(model, shop(most, { matching: "inferred" }), { ...rules, grow: ["Max"] }), {
          seeds: 3,
          ...("contract" in rules && { validate: "all" }),
        }),
      );
    expect(await runAll(14)).toBe("passes");
    expect(await runAll(40)).toContain("Few of Stock is violated");
  });
});

it("a model-driven run has no more nodes down than `atOnce`, and evaluates the invariants throughout", async () => {
  const run = (atOnce: number) =>
    commands.simulate({
      model: modelOf(`model Down
process Shop as s[1..3] {
  volatile sold: 0..3 = 0
  action sell when sold < 3 { sold += 1 }
}
fault crash { total: 2, atOnce: ${atOnce} }
invariant Open: exists a in up(Shop), b in up(Shop): a != b and a.sold >= 0
terminal when True`),
      ...{ grow: [], sizes: [], processes: { Shop: shop(3) } },
    });
  expect(await run(1)).toBe("passes");
  expect(await run(2)).toContain("Open of Down is violated");
});

it("`simulate` warns of an unsent message that only a long run sends", async () => {
  const run = (prized: number) =>
    commands.simulate({
      model: modelOf(`model Prizes
param Max = 3
param Clients = 1
message Visit from Client to Server
message Prize from Server to Client
network unordered capacity 2 overflow block
process Server as server {
  durable visits: 0..Max = 0
  on Visit { visits += 1; if visits = ${prized} { reply Prize } }
}
process Client as c[1..Clients] {
  action visit { send Visit to server }
  on Prize { }
}
fault crash { of: Server, total: 1 }`),
      ...{ grow: ["Max"], sizes: [], contract: {} },
      processes: {
        Server: {
          recover: ({ visits = 0 }) => ({ visits }),
          step({ visits }, { type, from }) {
            if (type !== "Visit") return undefined;
            const state = { visits: visits + 1 };
            return { state, store: state, send: state.visits === prized ? { type: "Prize", to: from } : [] };
          },
        },
      },
      *workload() {
        for (let visits = 0; visits < 500; visits++) yield { request: { type: "Visit" }, within: 0 };
        return true;
      },
    });
  expect(await run(300)).toContain("unsent-message Prize");
  expect(await run(1_000_000)).toBe("passes");
});

it("a model-driven run evaluates every value that an uncompared variable may have", async () => {
  const model = (claim: string) => stock(claim, "pick n in 0..2 { luck := n }", "volatile luck: 0..2 = 0");
  const code = shop(3, { uncompared: ["luck"] });
  expect(await commands.simulate(selling(model("invariant Fair: shop.luck < 3"), code))).toBe("passes");
  expect(await commands.simulate(selling(model("invariant Fair: shop.luck != 1"), code))).toContain("Fair of Stock");
});
