/** `npm run soundness -- --coverage`: lists the branches of the engine that no generated input reaches. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import type { Profiler } from "node:inspector";
import { SourceMap, type SourceMapping } from "node:module";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { buildSync } from "esbuild";
import type { ts as TypeScript } from "ts-morph";
import type { Examination } from "./examinations.ts";

const measured = "src/checker/engine/";

interface Branch {
  /** The position in the bundle. */
  readonly offset: number;
  /** The source file, the line and the start of the code. */
  readonly description: string;
}

/** Runs a fixed number of batches of each fuzzer, so that the result does not depend on speed. Returns the exit code. */
export async function measureCoverage(chosen: readonly Examination[], batches: number, seed: number): Promise<number> {
  const program = resolve("node_modules/.cache/soundness-coverage.mjs");
  buildSync({
    entryPoints: ["test/fuzz/soundness/run.ts"],
    bundle: true,
    platform: "node",
    format: "esm",
    packages: "external",
    sourcemap: "external",
    treeShaking: false,
    outfile: program,
  });
  const all = await branchesOf(program);
  let missed = all;
  let exitCode = 0;
  for (const { name, batchSize } of chosen) {
    const options = `--only ${name} --seed ${seed} --models ${batches * batchSize} --minutes 1000 --shrink 0`;
    const { status, ranges } = runCounted(program, options.split(" "));
    exitCode ||= status ?? 1;
    missed = missed.filter(
      ({ offset }) => !ranges.find(({ startOffset, endOffset }) => startOffset <= offset && offset < endOffset)?.count,
    );
  }
  for (const { description } of missed) console.log(description);
  console.log(`${missed.length} of ${all.length} branches in ${measured} were not reached`);
  return exitCode;
}

/** Runs the program, and returns V8's execution counts with the innermost ranges first. */
function runCounted(
  program: string,
  options: readonly string[],
): { readonly status: number | null; readonly ranges: readonly Profiler.CoverageRange[] } {
  const folder = mkdtempSync(join(tmpdir(), "coverage-"));
  try {
    const env = { ...process.env, NODE_V8_COVERAGE: folder };
    const { status } = spawnSync(process.execPath, [program, ...options], { env, stdio: "inherit" });
    const ranges = readdirSync(folder)
      .flatMap((name): Profiler.ScriptCoverage[] => JSON.parse(readFileSync(join(folder, name), "utf8")).result)
      .filter(({ url }) => url === pathToFileURL(program).href)
      .flatMap(({ functions }) => functions.flatMap((one) => one.ranges))
      .sort((a, b) => a.endOffset - a.startOffset - (b.endOffset - b.startOffset));
    return { status, ranges };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** V8 omits a block that ran as often as the one around it, so the branches come from the syntax tree. */
async function branchesOf(program: string): Promise<readonly Branch[]> {
  const { ts } = await import("ts-morph");
  const file = ts.createSourceFile(program, readFileSync(program, "utf8"), ts.ScriptTarget.Latest, true);
  const map = new SourceMap(JSON.parse(readFileSync(`${program}.map`, "utf8")));
  const armsOf = (node: TypeScript.Node): readonly (TypeScript.Node | undefined)[] => {
    if (ts.isIfStatement(node)) {
      const next = ts.isBlock(node.parent) && node.parent.statements[node.parent.statements.indexOf(node) + 1];
      return [node.thenStatement, node.elseStatement ?? (next || undefined)];
    }
    if (ts.isConditionalExpression(node)) return [node.whenTrue, node.whenFalse];
    if (ts.isCaseOrDefaultClause(node)) return [node.statements[0]];
    if (ts.isBinaryExpression(node) && ["&&", "||", "??"].includes(node.operatorToken.getText())) return [node.right];
    return ts.isFunctionLike(node) && "body" in node ? [node.body] : [];
  };
  const branches: Branch[] = [];
  const visit = (node: TypeScript.Node): void => {
    for (const arm of armsOf(node)) {
      if (!arm) continue;
      const offset = arm.getStart();
      const { line, character } = file.getLineAndCharacterOfPosition(offset);
      const { originalSource, originalLine } = map.findEntry(line, character) as SourceMapping;
      const path = originalSource?.split(measured)[1];
      const code = arm.getText().replace(/\s+/g, " ").slice(0, 60);
      if (path) branches.push({ offset, description: `${path}:${originalLine + 1}: ${code}` });
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return branches;
}
