/** The command lines on which `option-effects.ts` tries every flag: a few for each mode of each command. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll } from "vitest";
import type { CommandName } from "../../../../src/base/options/index.ts";
import { type CommandCases, runLine, testOptionEffects } from "./option-effects.ts";

const home = mkdtempSync(join(tmpdir(), "lockstep-options-"));
const store = join(home, "store");
afterAll(() => rmSync(home, { recursive: true }));

/** Modules must be real files. */
function write(name: string, text: string): string {
  writeFileSync(join(home, name), text);
  return join(home, name);
}

const counters = (max: number): string => `use "../spec/small.spec"
model Counters
param Max = ${max}
process P as p[1..2] {
  durable x: 0..9 = 0
  action up(by in 1..2) when x + by <= Max { x += by }
  action never when x = 9 { x := 0 }
}
terminal when True
invariant Low: forall p in P: p.x < 3
invariant Lower: forall p in P: p.x < 5
satisfies Small with { v = exists p in P: p.x >= 3 }
check default {} expect holds
check other { Max = 3 } expect holds
check sizes for Max in ${max - 1}..${max} {} expect holds
run once { p1.up(1) }
`;

const dial = write(
  "dial.spec",
  `model Dial
param Last = 3
process Knob as knob { durable n: 0..Last = 0  action turn when n < Last { n += 1 } }
terminal when True
check default {} expect holds
check other { Last = 2 } expect holds`,
);
const knob = (name: string, step: number): string =>
  write(
    name,
    `const set = (n) => ({ state: { n }, store: { n } });
    const Knob = {
      recover: ({ n = 0 }) => ({ n }),
      step: ({ n }, { type }, { parameters }) => (type === "turn" && n < parameters.Last ? set(n + ${step}) : undefined),
    };
    export default { model: ${JSON.stringify(dial)}, processes: { Knob } };`,
  );
const knobs = [knob("right.mjs", 1), knob("wrong.mjs", 2)];
const adders = (name: string, rest: string): string =>
  write(
    name,
    `const add = async ({ db }) => void (await db.set("n", (await db.get("n")) + 1));
    export default { stores: { db: () => new Map([["n", 0]]) }, ${rest} };`,
  );
const systems = [
  adders("safe.mjs", "nodes: { a: add }, faults: { outage: 1 }"),
  adders("race.mjs", 'nodes: { a: add, b: add }, atEnd: ({ db }) => db.get("n") === 2'),
  adders("quiet.mjs", 'nodes: { a: add }, atEnd: ({ db }) => db.get("n") === 1'),
];
const mapping = write("map.mjs", 'export const mapping = { read: ({ key }) => ({ key, action: "up" }) };');

const event = (operation: string, id: number, fields: object): string =>
  `${JSON.stringify({ operation, client: "c1", id, ...fields })}\n`;
const history = (read: number): string =>
  event("invoke", 1, { call: { kind: "read" } }) +
  event("ok", 1, { result: { kind: "value", value: null } }) +
  event("invoke", 2, { call: { kind: "write", value: 1 } }) +
  event("ok", 2, { result: { kind: "written" } }) +
  event("invoke", 3, { call: { kind: "read" } }) +
  event("ok", 3, { result: { kind: "value", value: read } });

const provable = (rest: string): string => `model Counter
param Max = 2
assume Max >= 0
state x: 0..Max + 1 = 0
state y: 0..Max + 1 = 0
action up when x < Max { x += 1; y := x }
action copy { x := y }
invariant Low: x <= Max
${rest}`;
const edn = (value: string): string =>
  ["invoke", "ok"].map((type) => `{:process 0 :type :${type} :f :write :value ${value} :note 1}\n`).join("");

const theory = "theory Small\nstate v: Bool\naxiom Bounded: not v";
const files: Record<string, string> = {
  "own/spec/small.spec": theory,
  "own/models/good.spec": counters(2),
  "own/flawed/bad.spec": counters(5),
  "alone/spec/small.spec": theory,
  "plain.spec": "model   Plain\nparam Max = 2\nstate x: 0..Max = 0\naction up when x < Max ∧ x >= 0 { x += 1 }",
  "keys.log": '{"key":"a"}\n{"key":"a"}\n',
  "run.jsonl": readFileSync("test/fixtures/logs/two-phase-commit.jsonl", "utf8"),
  "proved.spec": provable("lemma Same: x = y\nproof default {}\nproof other { Max = 3 }"),
  "open.spec": provable("check default {} expect holds\ncheck other { Max = 3 } expect holds"),
  "records.jsonl":
    event("invoke", 1, { call: { kind: "write", value: { note: 1 } } }) +
    event("ok", 1, { result: { kind: "written" } }) +
    event("invoke", 2, { call: { kind: "read" } }) +
    event("ok", 2, { result: { note: 1 } }),
  "values.edn": edn("1"),
  "pairs.edn": `${edn("[1 2]")}{:process 0 :type :invoke :f :read :value [1 nil]}\n{:process 0 :type :ok :f :read :value [1 2]}\n`,
  "good.jsonl": history(1),
  "bad.jsonl": history(2),
};

beforeAll(async () => {
  Object.assign(files, (await runLine("own/flawed/bad.spec --trace-out saved.json", files)).files);
  write("failure.json", String((await runLine(`explore ${systems[1]} --trace-out out.json`, files)).files["out.json"]));
});

const models = (flags = ""): string[] => ["models/good", "flawed/bad"].map((one) => `own/${one}.spec ${flags}`.trim());
/** Only `--verbose` shows the negligible collision risk that `--exact` and the interpreter remove. */
const searches = (flags = ""): string[] => [...models(flags), `${models(flags)[0]} --verbose`];
const each = (command: string, operands: readonly string[], flags = ""): string[] =>
  operands.map((one) => `${command} ${one} ${flags}`.trim());
const proofs = (flags = ""): string[] => each("prove", ["proved.spec", "open.spec"], flags);
const codeNames = "--trace-point journal.step --persist disk.save --send network.post --variable votedFor=vote";
const settings = { config: "other", set: "Max=1", fault: "missing.total=1", model: "Missing" };
const ofCode = {
  ...settings,
  set: "Last=1",
  run: "invalid",
  sequence: "missing",
  uncompared: "Missing.n",
  accept: "side-effect",
};
const clock = { "the fake clock stands still": "max-time" };
const resources = { "it changes how the same result is computed": "workers max-memory" };

const memory = { "these inputs need little memory": "max-memory" };
const ofSearch = { ...resources, "these models have no dead data and no hash collisions": "reduce seed" };
const noAdvice = {
  "these inputs have no advice, and `strict.test.ts` and `test/integration/runs` have some": "strict",
};
const noCodeWarnings = { "this code has no warnings, and `test/integration/runs` has some": "accept" };
const implied = "the mode does that anyway";

export const cases: Partial<Record<CommandName, CommandCases>> = {
  check: {
    values: {
      ...settings,
      only: "Lower",
      grow: "Missing",
      scenario: "once",
      models: "own/flawed",
      engine: "interpreter",
      symmetry: "auto",
      reduce: "auto",
      audit: "off",
      walks: "2",
      depth: "2",
      "sample-above": "1",
      disk: store,
      "checkpoint-every": "0",
      trace: "full",
      replay: "saved.json",
      format: "md",
    },
    unseen: { ...clock, ...noAdvice, "it repeats the rest of the command line until it is stopped": "watch" },
    modes: {
      "a search": { lines: searches(), unseen: ofSearch },
      "--all": { lines: searches("--all"), unseen: ofSearch },
      "a family": { lines: searches("--config sizes"), unseen: { ...ofSearch, [implied]: "all" } },
      "the interpreter": {
        lines: models("--engine interpreter"),
        unseen: { [implied]: "exact", "it limits the liveness check": "max-memory" },
      },
      "--simulate": {
        lines: models("--simulate --walks 20"),
        unseen: { ...resources, [implied]: "audit", "it shortens or extends a pass": "quiet verbose" },
      },
      "--disk": { lines: models(`--disk ${store}`), unseen: ofSearch },
      "--json": { lines: models("--json"), unseen: { ...ofSearch, [implied]: "trace quiet" } },
      "--as-run": { lines: searches("--as-run"), unseen: ofSearch },
      "--dot": { lines: models("--dot"), unseen: { ...memory, [implied]: "continue exact quiet audit" } },
      "--scenario": { lines: models("--scenario once"), unseen: { [implied]: "audit" } },
      "--replay": { lines: ["--replay saved.json"], unseen: { [implied]: "audit", "it concerns a pass": "quiet" } },
      "the axiom table": {
        lines: ["own/spec", "own/spec --models own/models --models own/flawed"],
        unseen: { ...resources, "the table has no statistics": "exact engine seed" },
      },
      "a theory without models": { lines: ["alone/spec"], unseen: { [implied]: "all audit" } },
    },
  },
  explore: {
    values: {
      only: "missing",
      case: "a,b",
      fault: "fail=1",
      delays: "0",
      seeds: "3",
      replay: join(home, "failure.json"),
    },
    unseen: { ...clock, ...memory, "these systems have no standard assumptions": "verbose" },
    modes: {
      "a search": { lines: each("explore", systems) },
      "random runs": { lines: each("explore", systems, "--seeds 20") },
      "--replay": {
        lines: [`explore ${systems[1]} --replay ${join(home, "failure.json")}`],
        unseen: { "it concerns a pass": "strict quiet" },
      },
    },
  },
  compare: {
    values: { ...ofCode, search: "missing", engine: "interpreter", progress: "0" },
    unseen: {
      ...clock,
      ...resources,
      "both engines give the same report": "engine",
      "these definitions have one search": "verbose",
      ...noCodeWarnings,
      ...noAdvice,
    },
    modes: { "a search": { lines: each("compare", knobs) } },
  },
  simulate: {
    values: { ...ofCode, seeds: "2", validate: "none", nodes: "2" },
    unseen: { ...clock, ...noCodeWarnings, ...noAdvice },
    modes: {
      "several runs": { lines: each("simulate", knobs, "--seeds 3"), unseen: resources },
      "one run": { lines: each("simulate", knobs, "--seed 1") },
    },
  },
  conform: {
    values: { ...settings, map: "missing.mjs", gap: "0", work: "1" },
    unseen: { ...clock, "these logs are complete": "strict gap" },
    modes: {
      "a log of nodes": { lines: ["conform models/two-phase-commit.spec run.jsonl"] },
      "a log of keys": {
        lines: [`conform plain.spec keys.log --map ${mapping}`],
        unseen: { "these keys need no search": "max-states verbose" },
      },
    },
  },
  history: {
    values: {
      object: "queue",
      isolation: "serializable",
      initial: "5",
      "key-field": "value",
      "result-field": "note",
      "ignore-field": "note",
      "ignore-result": "read",
      order: "time",
      svg: "out.svg",
    },
    unseen: { ...clock, ...noAdvice },
    modes: {
      "a search": { lines: each("history", ["good.jsonl", "bad.jsonl", "records.jsonl", "values.edn", "pairs.edn"]) },
    },
  },
  eval: {
    values: { ...settings, trace: "saved.json", step: "1" },
    unseen: clock,
    modes: {
      "the initial state": { lines: ["eval own/flawed/bad.spec Max+p1.x+p2.x"] },
      "a trace": { lines: ["eval own/flawed/bad.spec Max+p1.x+p2.x --trace saved.json"] },
    },
  },
  fmt: {
    values: {},
    modes: {
      printing: { lines: ["fmt plain.spec"] },
      "--check": { lines: ["fmt plain.spec --check", "fmt models/consensus.spec --check"] },
      "--write": { lines: ["fmt plain.spec --write"] },
    },
  },
  prove: {
    values: { ...settings, set: "Missing=1", only: "Low", action: "up", z3: "./missing-z3", smt2: "queries" },
    unseen: { ...clock, ...noAdvice, "it matters only for hard queries": "effort seed" },
    modes: {
      "a proof": { lines: proofs() },
      "--config": { lines: proofs("--config other") },
      "--action": {
        lines: proofs("--action copy"),
        unseen: { "one action gets no search and no pass": "no-search quiet" },
      },
    },
  },
  view: {
    values: { ...settings, port: "0" },
    unseen: { [implied]: "no-open" },
    modes: {
      "the export of a model": { lines: ["view open.spec --out site"] },
      "the export of the examples": { lines: ["view --out site"] },
    },
  },
  code: {
    values: { set: "Missing=1", untraced: "missing", unchecked: "missing", update: "missing", restore: "missing" },
    unseen: noAdvice,
    modes: { "a check": { lines: [`code examples/vote --model examples/vote/vote.spec ${codeNames}`] } },
  },
  new: { values: { model: "plain.spec" }, modes: { "a system": { lines: ["new system fresh"] } } },
  types: {
    values: { set: "Missing=1", out: "out.ts" },
    modes: { code: { lines: [`types ${dial}`] }, "--mapping": { lines: [`types ${dial} --mapping`] } },
  },
};

const slowCommands = ["prove", "view", "code", "explore", "compare", "simulate"];
const slowModes = ["--all", "a family", "the interpreter", "--disk", "--json", "--as-run"];

/** Declares the tests of the slow cases, or of the others. */
export function testCases({ isSlow }: { readonly isSlow: boolean }): void {
  for (const [command, own] of Object.entries(cases)) {
    const modes = Object.entries(own.modes).filter(
      ([mode]) => isSlow === (slowCommands.includes(command) || slowModes.includes(mode)),
    );
    testOptionEffects(command as CommandName, { ...own, modes: Object.fromEntries(modes) }, files, () =>
      rmSync(store, { recursive: true, force: true }),
    );
  }
}
