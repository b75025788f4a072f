/**
 * Checks that no `switch` on which a verdict may depend handles a case by accident. It lists every case, or its default
 * throws, or a comment directly under `default:` says why that answer is safe.
 */
// @module-tag slow
import path from "node:path";
import { Node, Project, type SourceFile, type SwitchStatement } from "ts-morph";
import { expect, it } from "vitest";

const createProject = () =>
  new Project({
    tsConfigFilePath: "tsconfig.json",
    skipAddingFilesFromTsConfig: true,
    compilerOptions: { types: [], lib: ["lib.es2023.d.ts"] },
  });

function problemOf(statement: SwitchStatement): string | undefined {
  const clauses = statement.getClauses();
  const fallback = clauses.find(Node.isDefaultClause);
  if (fallback) {
    const text = statement.getSourceFile().getFullText().slice(fallback.getStart(), statement.getEnd());
    const isDeliberate = /^default:[\s{]*(\/\/|throw |(return )?unreachable\()/.test(text);
    return isDeliberate ? undefined : "list every case, or say in a comment under `default:` why it is safe";
  }
  const type = statement.getExpression().getType();
  const listed = clauses.filter(Node.isCaseClause).map((clause) => clause.getExpression().getType().getText());
  const missing = (type.isUnion() ? type.getUnionTypes() : [type])
    .map((member) => member.getText())
    .filter((member) => !listed.includes(member));
  return missing.length > 0 ? `no case for ${missing.join(", ")}` : undefined;
}

function problemsIn(file: SourceFile): string[] {
  if (!file.getFullText().includes("switch (")) return [];
  return file
    .forEachDescendantAsArray()
    .filter(Node.isSwitchStatement)
    .flatMap((statement) => {
      const problem = problemOf(statement);
      return problem ? `${path.relative(".", file.getFilePath())}:${statement.getStartLineNumber()}: ${problem}` : [];
    });
}

it("every switch of the language, the checker and the prover is exhaustive or explains its default", () => {
  const files = createProject().addSourceFilesAtPaths("src/{language,checker,prover}/**/*.ts");
  expect(files.length).toBeGreaterThan(100);
  expect(files.flatMap(problemsIn)).toEqual([]);
});

it("reports a missing case and an unexplained default, and nothing else", () => {
  const text = `function f(kind: "a" | "b") {
    switch (kind) { case "a": break; }
    switch (kind) { case "a": break; default: break; }
    switch (kind) { case "a": case "b": break; }
    switch (kind) { case "a": break; default: // The reason.
      break; }
    switch (kind) { case "a": break; default: throw new Error(); }
  }`;
  expect(problemsIn(createProject().createSourceFile("sample.ts", text))).toEqual([
    'sample.ts:2: no case for "b"',
    expect.stringContaining("sample.ts:3: list every case"),
  ]);
});
