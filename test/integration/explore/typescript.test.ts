/** TypeScript does what the output of `tsc` does in Node: in a node of `explore`, and in a definition of `compare`. */

import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { cached } from "../../../src/base/support/index.ts";
import { disk } from "../../../src/host/host.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { counterexampleOf, endsOf, Log } from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";
import { saveReflect } from "./reflect.ts";

beforeAll(saveReflect);

const compilers = {
  5: path.resolve("test/clients/node_modules/typescript-5"),
  6: path.resolve("node_modules/typescript"),
  7: path.resolve("test/clients/node_modules/typescript-7"),
};

/** A correct system, which writes what `main.ts` logs to `logged` as it loads. */
const definition = {
  "lamp.spec": "model Lamp\nstate isLit: Bool = False\naction toggle { isLit := not isLit }\n",
  logged: "",
  "lamp.mts": `import { writeFileSync } from "node:fs";
    import { run } from "./main.ts";
    await run({ add: (value) => writeFileSync(new URL("logged", import.meta.url), JSON.stringify(value)) });
    const toggle = (lamp) => void (lamp.isLit = !lamp.isLit);
    export default { model: "lamp.spec", system: { start: () => ({ isLit: false }), actions: { toggle }, shows: (lamp) => ({ ...lamp }) } };`,
};

/** What `main.ts` logs when `compare` loads it. Throws the command's output if it fails. */
async function loggedInCompare(file: string): Promise<string> {
  const host = { ...createFakeHost(new Map(), { columns: 1000 }), ...disk };
  const exit = await main(["compare", path.join(file, "../lamp.mts")], host);
  if (exit !== 0) throw new Error(host.written.map(({ text }) => text).join(""));
  return readFileSync(path.join(file, "../logged"), "utf8");
}

async function expectRefusal(file: string, message: RegExp): Promise<void> {
  await expect(endsOf(scenario(file), () => 0)).rejects.toThrow(message);
  await expect(loggedInCompare(file)).rejects.toThrow(message);
}

function install(files: object, compilerOptions: object, version: string): string {
  const file = project({
    ...files,
    ...definition,
    "base.json": JSON.stringify({ compilerOptions: { module: "commonjs", strict: true, ...compilerOptions } }),
    "tsconfig.json": '{ /* comment */ "extends": "./base", "compilerOptions": { "incremental": true }, }',
  });
  const packages = path.join(path.dirname(file), "node_modules");
  mkdirSync(packages, { recursive: true });
  if (compilers[version]) symlinkSync(compilers[version], path.join(packages, "typescript"));
  return file;
}

const scenario = (file: string) => ({
  stores: { log: new Log() },
  nodes: { app: async ({ load, log }) => void (await load(file).run(log)) },
});

const references = new Map<string, string>();

/** What `main.ts` logs when it is built with `tsc` and run by Node. */
const referenceOf = (files: object, options: object, version = "7"): string =>
  cached(references, JSON.stringify([files, options, version]), () => {
    const cwd = path.dirname(install(files, options, version));
    spawnSync(process.execPath, [`${compilers[version]}/bin/tsc`, "--noCheck"], { cwd });
    const script = 'require("./main.js").run({ add: (value) => console.log(JSON.stringify(value)) })';
    return execFileSync(process.execPath, ["-e", script], { cwd, encoding: "utf8" }).trim();
  });

async function compare(files: object, options: object, version: string): Promise<string> {
  const file = install(files, options, version);
  const before = readdirSync(path.dirname(file));
  expect(await endsOf(scenario(file), ({ log }) => log.entries[0])).toEqual([referenceOf(files, options)]);
  expect(await loggedInCompare(file)).toBe(referenceOf(files, options));
  expect(readdirSync(path.dirname(file))).toEqual(before);
  return file;
}

const support = `
  export const seen: unknown[] = [];
  const nameOf = (type: any): unknown => (Array.isArray(type) ? type.map(nameOf) : type?.name);
  (Reflect as any).metadata = (key: string, type: unknown) => () => void seen.push([key, nameOf(type)]);
  export const note = (label: string): any => (target: any, key: any, third: any) => void seen.push([label, typeof target, key, typeof third]);
  export enum Role { Admin = "admin" }
  export enum Level { Low }
  export interface Shape {}
  export type Status = "open" | "closed";`;

const entities = {
  "main.ts": `import { Level, note, Role, seen, Shape } from "./support";
    import Post from "./post";
    class Base { id = 1; set tag(value: string) { seen.push(value) } }
    @note("first") @note("second")
    export class User extends Base {
      @note("static") static count = 2;
      constructor(@note("parameter") private post: Post, @note("default") public size: number = 3) { super() }
      @note("method") async save(@note("argument") log: any, shape?: Shape) {
        const all = [seen, Object.entries(this), User.count,
          this.#secret];
        await log.add(
          all,
        );
      }
      @note("id") id!: number;
      @note("role") role: Role = Role.Admin;
      @note("level") level?: Level;
      @note("union") name: string | null = null;
      @note("list") dates: Date[] = [];
      @note("getter") get when(): Date { return new Date(0) }
      tag = "assigned";
      #secret = this.role;
    }
    export const run = (log: any) => new User(new Post()).save(log);`,
  "post.ts": `import { note, seen } from "./support"; import { User } from "./main";
    export default class Post { @note("circular") author?: User }
    seen.length = 0;`,
  "support.ts": support,
};
const legacy = { experimentalDecorators: true, emitDecoratorMetadata: true, target: "es2021" };

describe("decorators, metadata and fields", { tags: "slow" }, () => {
  it.each([
    ["5", "es2021"],
    ["6", "es2022"],
    ["7", "es2021"],
  ])("match, and keep their lines, with compiler %s and target %s", async (version, target) => {
    const file = await compare(entities, { ...legacy, target }, version);
    const { steps } = await counterexampleOf({ ...scenario(file), atEnd: ({ log }) => log.entries.length === 0 });
    expect(JSON.stringify(steps[0])).toContain('main.ts","line":11');
  });
});

it("gives metadata the types of other files", { tags: "slow" }, async () => {
  const main = `import { note, seen, Status } from "./support";
    class Order { @note("status") status!: Status }
    export const run = (log: any) => log.add(seen);`;
  await compare({ "main.ts": main, "support.ts": support }, legacy, "7");
});

it("runs standard decorators", { tags: "slow" }, async () => {
  const main = `const twice = (_: unknown, { kind }: any) => (value: number) => kind + 2 * value;
    const named = (_: unknown, { name }: any) => class { static kind = name };
    export @named class Shop {}
    export const run = (log: any) => log.add([new (class { @twice size = 4 })().size, (Shop as any).kind]);`;
  await compare({ "main.ts": main }, { target: "es2022" }, "7");
});

const decorated = "const wrap = (method) => () => 2 * method(); class Shop { @wrap size() {} }";

it.each([
  [decorated, {}],
  [decorated, legacy],
  [`import data from "./base.json" assert { type: "json" }; ${decorated}`, {}],
  ["class Shop { free = this.max; constructor(private max: number) {} }", { target: "es2021" }],
])("asks for a compiler for %s with %j", (main, options) =>
  expectRefusal(install({ "main.ts": main }, options, "none"), /main\.ts:1\s+needs.*npm\s+install\s+-D\s+typescript/s),
);

it("asks for a `tsconfig.json` for a decorator", () =>
  expectRefusal(project({ "main.ts": decorated, ...definition }), /add\s+a\s+`tsconfig\.json`/));

it.each([
  ["class Shop { constructor(@note size: number) {} }", {}],
  ["abstract class Shop { @note abstract size: number }", {}],
  ["const Shop = class { @note size = 1 }", legacy],
  ["class Shop { @note #size = 1 }", legacy],
])("refuses a decorator that `tsc` would drop, in %s with %j", (main, options) =>
  expectRefusal(install({ "main.ts": main }, options, "7"), /drops\s+the\s+decorator/),
);

it("resolves the `paths` of `tsconfig.json` in a definition", async () => {
  const files = {
    "main.ts": 'import { one } from "@/one"; export const run = (log) => log.add(one)',
    "src/one.ts": "export const one = 1",
  };
  expect(await loggedInCompare(install(files, { paths: { "@/*": ["./src/*"] } }, "none"))).toBe("1");
});

it("evaluates an unused import with `verbatimModuleSyntax`", { tags: "slow" }, async () => {
  const files = {
    "main.ts": 'import { seen } from "./seen"; import { unused } from "./b"; export const run = (log) => log.add(seen)',
    "b.ts": 'import { seen } from "./seen"; export const unused = seen.push(1)',
    "seen.ts": "export const seen = []",
  };
  const resultWith = (options) => loggedInCompare(install(files, options, "none"));
  expect([await resultWith({}), await resultWith({ verbatimModuleSyntax: true })]).toEqual(["[]", "[1]"]);
});

it("follows `esModuleInterop` and `verbatimModuleSyntax`", async () => {
  const files = {
    "main.ts": 'import * as f from "f"; import { unused } from "./b"; export const run = (log) => log.add(f())',
    "b.ts": 'import * as f from "f"; export const unused = f()',
    "node_modules/f/index.js": "let calls = 0; module.exports = () => ++calls",
  };
  const resultWith = (options) => endsOf(scenario(install(files, options, "none")), ({ log }) => log.entries[0]);
  expect([await resultWith({}), await resultWith({ verbatimModuleSyntax: true })]).toEqual([["1"], ["2"]]);
  await expect(resultWith({ esModuleInterop: true })).rejects.toThrow("is not a function");
});

it.each([
  ["5", {}],
  ["5", { esModuleInterop: true }],
  ["5", { module: undefined }],
  ["5", { module: "node16" }],
  ["5", { module: "node16", esModuleInterop: false }],
  ["6", {}],
  ["6", { esModuleInterop: false, ignoreDeprecations: "6.0" }],
  ["7", { esModuleInterop: false }],
])(
  "gives `import * as` the value that it has after TypeScript %s with %j",
  { tags: "slow" },
  async (version, options) => {
    const files = {
      "main.ts": `import * as process from "process"; import * as events from "node:events"; import * as path from "path";
      import * as instance from "instance"; import * as f from "f"; import * as list from "list";
      import * as assigned from "./assigned"; import * as own from "./own";
      export const run = (log) => log.add([typeof process.on, typeof events, path.sep, typeof instance.get, typeof f,
        typeof f.default, f.part, Array.isArray(list), typeof assigned.get, own.one])`,
      "assigned.ts": 'import { one } from "./own"; export = new Map([[one, one]])',
      "own.ts": "export const one = 1",
      "node_modules/instance/index.js": "module.exports = new (class { get() {} })()",
      "node_modules/f/index.js": "module.exports = Object.assign(() => {}, { part: 1 })",
      "node_modules/list/index.js": "module.exports = [1]",
    };
    const all = { ...options, lib: ["es5"], types: [] };
    expect(await endsOf(scenario(install(files, all, version)), ({ log }) => log.entries[0])).toEqual([
      referenceOf(files, all, version),
    ]);
  },
);

it("imports the CommonJS build of a package without `esModuleInterop`", async () => {
  const files = {
    "main.ts": 'import * as f from "f"; export const run = (log) => log.add(f())',
    "node_modules/f/package.json": '{ "exports": { "import": "./a.mjs", "require": "./a.js" } }',
    "node_modules/f/a.mjs": 'export { default } from "./a.js"',
    "node_modules/f/a.js": "module.exports = () => 1",
  };
  expect(await endsOf(scenario(install(files, {}, "none")), ({ log }) => log.entries[0])).toEqual(["1"]);
});

it("loads files that mix imports with `module` and `export =`", { tags: "slow" }, async () => {
  const imports = 'import path from "node:path"; import one from "./one";';
  const files = {
    "main.ts": `import a from "./a"; import { b } from "./b"; import * as c from "./c";
      export const run = (log) => log.add([a, b, c.c, require("./a"), require.main === module, module.hot ?? 0])`,
    "one.ts": "export default 1",
    "a.ts": `${imports} export = { a: path.sep + one }`,
    "b.ts": `${imports} export interface B {} module.exports = { b: path.sep + one }`,
    "c.ts": `${imports} exports.c = one`,
  };
  await compare(files, { esModuleInterop: true }, "none");
});

it.each(["none", "7"])("runs the code above an import first in CommonJS, with compiler %s", async (version) => {
  const main = `import { note, seen } from "./support";
    seen.push("configured");
    import {
      count } from "./app";
    ${version === "none" ? "" : '@note("class")'} class Shop {}
    export * from "./last";
    export const run = (log: any) => log.add([count, seen]);`;
  const app = 'import { seen } from "./support"; export const count = seen.push("loaded");';
  const files = { "main.ts": main, "app.ts": app, "last.ts": app, "support.ts": support };
  const file = install(files, legacy, version);
  expect(await endsOf(scenario(file), ({ log }) => log.entries[0])).toEqual([referenceOf(files, legacy)]);
});

it("hoists imports for code that uses a name above its import", async () => {
  const main = 'const early = one; import { one } from "./one"; export const run = (log: any) => log.add(early);';
  const file = install({ "main.ts": main, "one.ts": "export const one = 1;" }, {}, "none");
  expect(await endsOf(scenario(file), ({ log }) => log.entries[0])).toEqual(["1"]);
});

it.each(["limit.ts", "limit.d.ts"])("compiles an unchanged file again after a constant in %s changes", async (name) => {
  const main = `import { Limit } from "./limit"; class Shop { seats = Limit.Seats }
    export const run = (log: any) => log.add(new Shop().seats);`;
  const file = install({ "main.ts": main }, legacy, "7");
  for (const seats of ["1", "2"]) {
    writeFileSync(path.join(path.dirname(file), name), `export const enum Limit { Seats = ${seats} }`);
    expect(await endsOf(scenario(file), ({ log }) => log.entries[0])).toEqual([seats]);
  }
});

it.each([
  "namespace N { export let a = 1 } namespace N { export const b = a + 1 } const result = N;",
  'import { Role } from "./support"; enum Staff { Boss = Role.Admin } const result = Staff;',
  "declare const enum Limit { Seats = 2 } const result = Limit.Seats;",
])("uses the compiler for %s", { tags: "slow" }, async (code) => {
  await compare(
    { "main.ts": `${code} export const run = (log: any) => log.add(result);`, "support.ts": support },
    {},
    "7",
  );
});
