/**
 * Tests the public type declarations. `types/index.d.ts` is committed, so that every API change shows up in a diff.
 * `UPDATE_DECLARATIONS=1` regenerates it.
 */
// @module-tag essential
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import { expect, it } from "vitest";
import { declarations } from "./roll-up.ts";

const file = "types/index.d.ts";

it("match the committed file", () => {
  const declared = declarations();
  if (process.env.UPDATE_DECLARATIONS) writeFileSync(file, declared);
  expect(readFileSync(file, "utf8"), "run with UPDATE_DECLARATIONS=1 to regenerate the file, and review the diff").toBe(
    declared,
  );
});

/** Type-checks one source text, which may import "lockstep", and returns the compiler's error messages. */
function compileErrors(name: string, text: string, others: ts.CompilerOptions = {}): readonly string[] {
  const options: ts.CompilerOptions = {
    strict: true,
    noEmit: true,
    types: [],
    lib: ["lib.es2022.d.ts", "lib.dom.d.ts"],
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    paths: { lockstep: [path.resolve(file)] },
    ...others,
  };
  const host = ts.createCompilerHost(options);
  const { readFile } = host;
  host.readFile = (wanted) => (wanted === name ? text : readFile(wanted));
  const program = ts.createProgram([name], options, host);
  const source = program.getSourceFile(name)!;
  const errors = [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)];
  return errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"));
}

it("compile, and declare every type that they mention", () => {
  expect(compileErrors(file, readFileSync(file, "utf8"))).toEqual([]);
});

it("compile with `exactOptionalPropertyTypes`", () => {
  expect(compileErrors(file, readFileSync(file, "utf8"), { exactOptionalPropertyTypes: true })).toEqual([]);
});

it("give the nodes of `explore` typed stores, and its checks typed results", { tags: "slow" }, () => {
  const name = "test/unit/explore/typed-use.ts";
  expect(compileErrors(name, readFileSync(name, "utf8"))).toEqual([]);
});
