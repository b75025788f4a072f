/** Tests each kind of check on assertions and conditions that read ghosts, and on the bound of a task's step. */
import { describe, expect, it } from "vitest";
import { lockstep, simulate } from "../../../src/index.ts";
import { format, parse } from "../../../src/language/syntax/index.ts";
import { checkResult as check } from "../../check-result.ts";
import { outcomeOf } from "../../unit/explore/outcomes.ts";
import { logOf, runConform } from "../../unit/traces/logs/command-run.ts";
import { checkModel, linesOf, outcomes } from "../../unit/traces/logs/keys/order-logs.ts";
import { counter, definitionOf, failureOf, toured } from "../conformance/system/systems.ts";
import { closeSolverAfterAll, proveModel } from "../prover/support.ts";

closeSolverAfterAll();

const holding = "best >= n";
/** Only a path through the highest value makes this false, although others reach the same `n`. */
const failing = "best < Max or n > 0";
const body = (claim: string): string => `
  action add when n < Max { n += 1; if n > best { let gain = n - best; best += gain } }
  action clear { n := 0; assert ${claim}, "best" }`;
const globalModel = (claim: string, ghost = "= 0"): string =>
  `param Max = 2\nstate n: 0..Max = 0\nghost best: 0..Max ${ghost}${body(claim)}`;
const nodeModel = (claim: string): string =>
  `param Max = 2\nghost best: 0..Max = 0\nprocess Node as node { durable n: 0..Max = 0 ${body(claim)} }`;
const source = (text: string) => ({ file: "m.spec", text: `model M\n${text}` });

it("check evaluates them", async () => {
  expect((await check(source(nodeModel(holding)))).verdict).toBe("holds");
  expect((await check(source(nodeModel(failing)))).verdict).toBe("assertion");
});

describe("prove", () => {
  const prove = (claim: string) => proveModel(`model M\n${globalModel(claim)}\ninvariant Highest: best >= n`);

  it("proves an invariant that depends on a condition on a ghost", async () => {
    expect(await prove(holding)).toMatchObject({ exit: 0, text: expect.stringContaining("no model error or failed") });
  });

  it("does not prove an assertion that fails only at a large size", async () => {
    const { exit, text } = await prove("best < 9");
    expect(exit, text).not.toBe(0);
  });
});

describe("conform", () => {
  const keys = linesOf({ low: "add clear", high: "add add clear" });

  it.each(["", "process Other as other { volatile x: Bool = False }\nfault crash { total: 1 }"])(
    "evaluates them for each key of a log, with `%s`",
    async (faults) => {
      expect(outcomes(await checkModel(`${globalModel(holding)}\n${faults}`, keys))).toEqual({});
      expect(outcomes(await checkModel(`${globalModel(failing)}\n${faults}`, keys))).toEqual({ high: "assertion" });
    },
  );

  const conformed = (text: string, actions: string) => {
    const lines = actions.split(" ").map((action) => ({ node: "node", action }));
    return runConform(`model M\n${text}`, logOf("M", ["node"], lines));
  };

  it.each(["", "initially best = 0"])("evaluates them along the path that explains a log, with `%s`", async (more) => {
    const model = `${nodeModel(failing)}\n${more}\ninvariant Highest: best >= node.n`;
    expect((await conformed(model, "add clear add")).code).toBe(0);
    expect((await conformed(model, "add add clear")).code).toBe(14);
  });

  it("says that an assertion saw only one initial value of a ghost", async () => {
    const { code, text } = await conformed(nodeModel(holding).replace("Max = 0", "Max in 0..1"), "clear");
    expect(text.replace(/\s+/g, " ")).toContain("an assertion was evaluated with only one initial value");
    expect(code).toBe(15);
  });
});

describe("a process", () => {
  const storing = (n: number) => ({ state: { n }, store: { n } });
  const Node = {
    recover: ({ n = 0 }) => ({ n }),
    step: ({ n }, { type }) => (type === "clear" ? storing(0) : type === "add" && n < 2 ? storing(n + 1) : undefined),
  };
  const protocol = (text: string) => ({ model: definitionOf(text, {} as never).model, processes: { Node } });

  it.each(["reachable Cleared: best = 2 and node.n = 0", "initially best = 0"])(
    "passes compare and simulate, with `%s`",
    async (more) => {
      for (const run of [lockstep, simulate])
        expect((await run(protocol(`${nodeModel(holding)}\n${more}`))).warnings).toBeUndefined();
    },
  );

  it("fails compare, for a false assertion", async () => {
    await expect(lockstep(protocol(nodeModel(failing)))).rejects.toThrow("is broken: assertion failed");
  });

  it("fails the runs that simulate validates, for a false assertion", async () => {
    const validated = (claim: string) =>
      simulate({ ...protocol(nodeModel(claim)), properties: () => ({ Any: () => undefined }) }, { seeds: 3 });
    await validated(holding);
    await expect(validated(failing)).rejects.toThrow("assertion");
  });

  it("fails the runs that the model drives, for a false assertion", async () => {
    await expect(simulate(protocol(nodeModel(failing)))).rejects.toThrow("assertion");
  });
});

it("a system fails by the calls that make an assertion false", async () => {
  await toured(globalModel(holding), counter());
  expect((await failureOf(globalModel(failing), counter())).replay).toEqual(["add {}", "add {}", "clear {}"]);
});

it("explore evaluates them along the states that the code shows", async () => {
  const explored = (claim: string, ...shown: number[]) =>
    outcomeOf({
      stores: { db: new Map([["n", 0]]) },
      nodes: {
        async app({ db }) {
          for (const n of shown) await db.set("n", n);
        },
      },
      model: source(globalModel(claim).replace("clear", "clear when n > 0")),
      as: ({ db }) => ({ n: db.get("n") }),
    });
  expect((await explored(holding, 1, 2, 0)).verdict).toBe("holds");
  expect((await explored(failing, 1, 0, 1)).verdict).toBe("holds");
  expect((await explored(failing, 1, 2, 0)).verdict).toBe("violated");
});

describe("the bound of a step", () => {
  const model = `param Max = 2
    process Worker as w {
      durable n: 0..Max = 0
      task work { step take when n >= 0 bound n < Max { n += 1; goto take } }
    }`;

  it("cuts it", async () => {
    expect(await check(source(model))).toMatchObject({ verdict: "holds", cutBy: [{ parameters: ["Max"], steps: 1 }] });
  });

  it("is formatted like that of an action", () => {
    expect(format(parse({ path: "m.spec", text: source(model).text }).value!).value).toContain(
      "step take when n >= 0 bound n < Max {",
    );
  });

  it("does not limit a log", async () => {
    const log = logOf("M", ["w"], Array(4).fill({ node: "w", action: "take" }));
    expect((await runConform(`model M ${model}`, log, ["--grow", "Max"])).code).toBe(0);
  });

  it("holds in a proof", async () => {
    expect((await proveModel(`model M ${model} invariant Small: w.n <= Max`)).exit).toBe(0);
  });
});
