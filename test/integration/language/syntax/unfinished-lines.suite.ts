/** Cuts the lines of the bundled models after each token, and measures how many get one error, on that line. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { positionAt } from "../../../../src/base/source/index.ts";
import { lexemesOf, parse } from "../../../../src/language/syntax/index.ts";
import { bucketOf, type Sample } from "../../../sample.ts";

const folder = new URL("../../../../models/", import.meta.url);

export function cutLineTests(sample: Sample): void {
  it("blames the cut line alone for most syntax errors", { timeout: 1_800_000 }, () => {
    const stride = sample.isExtended ? 11 : 1201;
    const missed: string[] = [];
    let rejected = 0;
    for (const path of readdirSync(folder).filter((name) => name.endsWith(".spec"))) {
      const text = readFileSync(new URL(path, folder), "utf8");
      const tokens = lexemesOf(text).filter(({ kind }) => kind !== "comment");
      for (let at = bucketOf(`${path} ${sample.seed(1)}`, stride); at < tokens.length; at += stride) {
        const { end } = tokens[at]!;
        const source = { path, text: text.slice(0, end) + text.slice(text.indexOf("\n", end)) };
        const { diagnostics } = parse(source);
        if (diagnostics.length === 0) continue;
        rejected++;
        const { line, column } = positionAt(source, end);
        const [{ span, isUnfinishedLine }] = diagnostics;
        if (diagnostics.length > 1 || !isUnfinishedLine || positionAt(source, span!.start).line !== line)
          missed.push(`${path}:${line}:${column}`);
      }
    }
    expect(rejected).toBeGreaterThan(25);
    expect(missed.length / rejected, missed.join(" ")).toBeLessThan(sample.isExtended ? 0.12 : 0.2);
  });
}
