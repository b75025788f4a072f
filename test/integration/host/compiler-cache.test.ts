/** The output of the project's compiler is reused until something that it has looked at changes. */
// @module-tag slow
import { mkdirSync, readdirSync, readFileSync, utimesSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { outputOf, runCompiler } from "../../../src/host/typescript/project-compiler.ts";
import { ProjectConfigs } from "../../../src/host/typescript/project-config.ts";
import { project } from "../explore/project.ts";

it("compiles again only if an imported type appears or changes", () => {
  const source = 'import type { Id } from "./id"; export class Order { @Object id!: Id }';
  const file = project({
    "main.ts": source,
    "tsconfig.json": '{ "compilerOptions": { "experimentalDecorators": true, "emitDecoratorMetadata": true } }',
    "node_modules/typescript/package.json": '{ "version": "5.9.0", "bin": { "tsc": "tsc.js" } }',
    "node_modules/typescript/tsc.js": `require("fs").appendFileSync(__dirname + "/../../runs", "x");
      require(${JSON.stringify(path.resolve("test/clients/node_modules/typescript-5/lib/tsc.js"))})`,
  });
  const inProject = (name: string) => path.join(path.dirname(file), name);
  mkdirSync(inProject("cache"));
  vi.stubEnv("XDG_CACHE_HOME", inProject("cache")).stubEnv("NODE_DISABLE_COMPILE_CACHE", "");
  onTestFinished(() => void vi.unstubAllEnvs());
  // Output for a file that has just been written is not stored.
  const backdate = (name: string) => utimesSync(inProject(name), 1, 1);
  readdirSync(inProject("."), { recursive: true }).forEach(backdate);

  function compile(idType?: string) {
    if (idType) {
      writeFileSync(inProject("id.d.ts"), `export type Id = ${idType}`);
      backdate("id.d.ts");
    }
    const config = new ProjectConfigs().of(file);
    runCompiler(config, [file]);
    return [
      /"design:type", (\w+)/.exec(outputOf(config, file, source).code)[1],
      readFileSync(inProject("runs")).length,
    ];
  }
  expect(compile()).toEqual(["Object", 1]);
  expect(compile()).toEqual(["Object", 1]);
  expect(compile("string")).toEqual(["String", 2]);
  expect(compile("number")).toEqual(["Number", 3]);
  expect(compile()).toEqual(["Number", 3]);
});
