/** Tests that an unfinished line gets one error, and that a correct line gets none, in commands and in the editor. */
import { expect, it } from "vitest";
import { FileAnalysis, runToCompletion } from "../../../../src/apps/lsp/language/analysis.ts";
import { positionAt, reportableDiagnostics } from "../../../../src/base/source/index.ts";
import { selectJobs } from "../../../../src/checker/driver/index.ts";
import { parse } from "../../../../src/language/syntax/index.ts";
import { standardSample } from "../../../sample.ts";
import { cutLineTests } from "./unfinished-lines.suite.ts";

/** Expects one error on each line that ends in `//!`, and no others. */
function expectMarkedErrors(code: string): void {
  const source = { path: "m.spec", text: `model M\nstate x: 0..1 = 0\nprocedure reset() { x := 0 }\n${code}\n` };
  const parsed = parse(source);
  const library = { resolve: String, load: () => ({ file: parsed.value, failed: parsed.diagnostics.length > 0 }) };
  const selected = selectJobs(source.path, library, { all: false, only: [], settings: [] });
  const errors = reportableDiagnostics(parsed.diagnostics, selected.diagnostics);
  const marked = source.text.split("\n").flatMap((line, at) => (line.endsWith("//!") ? at + 1 : []));
  expect(errors.map(({ span }) => positionAt(source, span!.start).line)).toEqual(marked);
  expect(runToCompletion(FileAnalysis.of(source, library, parsed)).errors).toEqual(errors);
}

it.each([
  "invariant A: x = //!\n\n// A comment.\ninvariant B: x < 2",
  "process P as p {\n  durable y: //!\n  action a { y := 1 }\n}",
  "action a {\n  if x = //!\n  x := 1\n}",
  "action a when x = //!\n  x := 1\n}",
  "action a {\n  x := //!\n}",
  "action a {\n  x := //!\n  reset()\n}",
  "action a {\n  pick v in 0..1\n  x //!\n  x := v\n}",
  "invariant A:\n  and x < 2\n  and x in {\n        0, 1\n      }\naction a //!\n  x := 1\n}",
  "action a { x := min(1, //!\naction b { }",
  "invariant A:\n  and x = //!\n  and x < 2",
  "invariant A: x = //!\ninvariant B: x < 2\nparam N = //!\ninvariant C: x < N",
  "invariant A: x = //!\ninvariant B: x < 2\ninvariant C: x == 1 //!",
  "invariant A: x = //!\ninvariant B: x < //!\ninvariant C: x < 2",
  "invariant A:\nx < 2\ninvariant B: //!\ninvariant C: x < 2",
  "process P as p { action a { } }\nrun r {\n  expect //!\n  p.a\n}",
])("blames the unfinished line of %j", expectMarkedErrors);

it.each([
  "invariant A:\n  x < < 2 //!",
  "invariant A:\n  < 2 //!",
  "invariant A:\n  x < 2) //!",
  "invariant A: x = 0 or\nmissing = 1 //!",
  "action a\n  whn x = 0 { } //!",
  "action a {\n  require x = 0 or\n    x = 1 1 //!\n}",
  "action a {\n  x :=\n    x := 1 //!\n}",
  "action a {\n  x :=\n    missing() //!\n}",
  "action a {\n  x :=\n  min(missing, 1) //!\n}",
  "action a {\n  x :=\n  mni(x, 1) //!\n}",
  "action a {\n  x :=\n  a(x) //!\n}",
  "action a {\n  require x = 0 and\n  isRedy(x) //!\n  x := 1\n}",
  "define f(n: 0..1) = n\naction a {\n  x := 0 +\n  f(x, x) //!\n}",
  "process P as p { action a { } }\nrun r {\n  expect\n  p.missing //!\n}",
])("blames the continuation of %j", expectMarkedErrors);

cutLineTests(standardSample);
