/** Tests the type that `check types` generates for a `system`: right definitions compile, and wrong ones do not. */
// @module-tag slow
import { readFileSync } from "node:fs";
import { beforeAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { compileErrors } from "../../conformance/compare/compile-errors.ts";
import { pool } from "./system-models.ts";

const clashing = ["SystemSystem", "SystemOf", "Instance", "Answers", "PromiseLike", "ReadonlySet", "KeyValue"];
const models = {
  account: readFileSync("examples/account/account.spec", "utf8"),
  pool,
  empty: "model Empty\nstate x: Bool = False",
  clash: `model System
type Key = symmetric k[1..2]
state keys: Set<Key> = {}
${clashing.map((name, at) => `process ${name} as p${at} { durable x: Bool = False\n action go { x := True } }`).join("\n")}`,
};

const definitions = `import { lockstep, type ProgramSystemDefinition, type Protocol, program, simulate, type SystemDefinition } from "lockstep";
import { Account, type AccountSystem } from "./account.ts";
import type { SystemSystemOf } from "./clash.ts";
import type { PoolSystem } from "./pool.ts";

const system: AccountSystem<{ left: number }, "answer"> = {
  start: async ({ Limit }) => ({ left: Limit }),
  actions: {
    login: async (_, { correct }) => (correct ? "Welcome" : "Denied"),
    unlock: (account) => account.left++,
  },
  shows: async ({ left }) => ({ locked: left === 0 }),
  stop: ({ left }) => left.toFixed(),
  uncompared: ["misses"],
  answers: ["answer"],
  assumeValid: ["unlock"],
};
lockstep({ model: Account, system });
simulate({ model: Account, system });
export const definition: SystemDefinition = { model: "account.spec", system };
export const handlers = Object.keys(definition.system.actions);
const driven: ProgramSystemDefinition = { model: Account, system: { ...program("./driver"), timeout: 5 } };
simulate(driven);
lockstep({ model: Account, system: { ...program("./driver"), answers: ["answer"] } });
export const released = (given: Parameters<typeof simulate>[0]): Protocol => given;

const pool: PoolSystem<Map<string, string>> = {
  start: () => new Map(),
  actions: {
    take: (held, { self, job }) => held.set(self, job),
    "Worker.reset": (held, { self }) => held.delete(self),
    "Boss.reset": (_, args) => args.class === true,
    crash: (held, { self }) => held.delete(self),
    restart() {},
    tick() {},
  },
  shows: (held) => ({ done: new Set(held.values()), tries: new Map([["j1", 0]]), w1: { held: held.get("w1") } }),
  uncompared: ["Boss.open"],
};
lockstep({ model: "pool.spec", system: pool });
export const clash: SystemSystemOf<number> = { start: () => 1, actions: { go: (_, { self }) => self } };
`;

const right: readonly (readonly [from: string, to: string])[] = [
  // `server` may supply it.
  ["restart() {},", ""],
  [', "answer">', ">"],
  ["tick() {},", "tick() {}, close() {}, pause: (_, { self }) => self, resume() {},"],
  ['"Worker.reset"', "reset"],
  ["new Set(held.values())", "[...held.values()]"],
  ['new Map([["j1", 0]])', "{ j1: 0 }"],
  ['w1: { held: held.get("w1") }', "...Object.fromEntries([...held].map(([w, job]) => [w, { held: job }]))"],
];

const wrong: readonly (readonly [from: string, to: string, says: string])[] = [
  ["{ Limit }", "{ Limt: Limit }", "'Limt'"],
  ["timeout: 5", "settle: 5", "'settle'"],
  ["unlock:", "unlok:", "Did you mean to write 'unlock'?"],
  ["unlock: (account) => account.left++,", "", "'unlock' is missing"],
  ["account.left++", "account.right++", "'right'"],
  ["{ correct }", "{ valid: correct }", "'valid'"],
  ["{ correct }", "{ correct }: { correct: string }", "'boolean'"],
  ["{ correct }", "{ self: correct }", "'self'"],
  ['"Denied"', '"Refused"', '"Refused"'],
  ["locked: left === 0", "locked: left", "'number'"],
  ["locked: left", "lockd: left", "lockd"],
  ['["misses"]', '["mises"]', '"mises"'],
  ['["answer"]', '["misses"]', '"misses"'],
  ['["unlock"]', '["open"]', '"open"'],
  ["tick() {},", "", "'tick' is missing"],
  ["tick() {},", "tick() {}, tock() {},", "'tock'"],
  ['"Boss.reset": (_, args) => args.class === true,', "", "reset"],
  ['held: held.get("w1")', "held: 1", "'number'"],
  ["shows: (held) => ({", "shows: async (held) => ({ open: 1,", "'number'"],
  ["<Map<string, string>>", "<Map<string, string>, never, number>", "'number'"],
];

let errors: readonly string[];
beforeAll(async () => {
  const files = new Map([["index.ts", definitions]]);
  for (const [name, text] of Object.entries(models)) {
    const host = createFakeHost(new Map([["model.spec", text]]));
    expect(await main(["types", "model.spec", "-o", "out.ts"], host), JSON.stringify(host.written)).toBe(0);
    files.set(`${name}.ts`, host.files.get("out.ts")!);
  }
  for (const [kind, edits] of Object.entries({ right, wrong }))
    for (const [at, [from, to]] of edits.entries()) {
      expect(definitions).toContain(from);
      files.set(`${kind}-${at}.ts`, definitions.replace(from, to));
    }
  errors = compileErrors(files);
}, 120_000);

it("accepts right definitions, whatever the model's names", () => {
  expect(errors.filter((error) => !error.startsWith("wrong-"))).toEqual([]);
});

it.each(wrong.map((edit, at) => [...edit, at] as const))("rejects `%s` changed to `%s`", (_from, _to, says, at) => {
  expect(errors.filter((error) => error.startsWith(`wrong-${at}.`)).join("\n")).toContain(says);
});
