/**
 * What the package declares to programs: `types/index.d.ts` is committed, so that whoever changes it sees what others will have to
 * change. `UPDATE_DECLARATIONS=1` writes it anew.
 */
import { readFileSync, writeFileSync } from "node:fs";
import ts from "typescript";
import { expect, it } from "vitest";
import { rollUp } from "./roll-up.ts";

const file = "types/index.d.ts";

it("are the committed ones", () => {
  const declared = rollUp("src/index.ts");
  if (process.env.UPDATE_DECLARATIONS) writeFileSync(file, declared);
  expect(readFileSync(file, "utf8"), "UPDATE_DECLARATIONS=1 writes them anew, to be read as a diff").toBe(declared);
});

it("can be read by a compiler, and know everything that they mention", () => {
  const program = ts.createProgram([file], {
    strict: true,
    noEmit: true,
    types: [],
    lib: ["lib.es2022.d.ts", "lib.dom.d.ts"],
    target: ts.ScriptTarget.ES2022,
  });
  const problems = program.getSemanticDiagnostics(program.getSourceFile(file));
  expect(problems.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"))).toEqual([]);
});
