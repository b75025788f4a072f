/**
 * Compares the table-driven search with the plain one on random models and implementations. `LOCKSTEP_PAIRS=1000` runs
 * more of them.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { Sample } from "../../sample.ts";
import { rolled } from "../soundness/dice.ts";
import { outcomeOf } from "./outcome.ts";
import { randomProtocol } from "./random-protocol.ts";

const pairs = 1000;

/**
 * If a product state has several model states, the engines may visit the states of one depth in a different order. A
 * search that ends early then still has the same verdict and the same length of counterexample.
 */
const headline = (error: string) => /\d+ steps?, shortest/.exec(error)?.[0];

/** The first seeds from `start` whose models duplicate messages. The tables have to follow the marks of duplicates. */
function seedsWithDuplicates(start: number, count: number): readonly number[] {
  const seeds: number[] = [];
  for (let seed = start; seeds.length < count; seed++)
    if (rolled(randomProtocol, 1, seed).text.includes("fault duplication")) seeds.push(seed);
  return seeds;
}

export function lockstepEngineTests(sample: Sample): void {
  const count = Number(process.env.LOCKSTEP_PAIRS ?? (sample.isExtended ? 60 : 12));

  it("finds the same states, statistics and counterexamples as the plain search", async () => {
    const folder = mkdtempSync(path.join(tmpdir(), "lockstep-engines-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const endings = { conforms: 0, diverges: 0, states: 0 };
    for (const seed of [...sample.seeds(count), ...seedsWithDuplicates(sample.seed(500), count / 2)]) {
      const { text, definition, isNondeterministic } = rolled(randomProtocol, 1, seed);
      const model = path.join(folder, `${seed}.spec`);
      writeFileSync(model, text);
      const protocol = {
        ...definition,
        model,
        maxStates: pairs,
        partial: true,
        partialDesign: true,
      };
      const tables = await outcomeOf(protocol, {});
      const plain = await outcomeOf(protocol, { engine: "interpreter" });
      const context = `seed ${seed}\n${text}`;
      expect(plain.error ?? "✗ ", context).toMatch(/^[✗?] /m);
      const isComplete = plain.report && plain.report.pairs < pairs;
      if (!isNondeterministic || isComplete) expect(tables, context).toEqual(plain);
      else expect(headline(tables.error ?? ""), context).toBe(headline(plain.error ?? ""));
      // Two searches that reached the limit in different orders have nothing else in common.
      if (isNondeterministic && plain.report && !isComplete) continue;
      endings.conforms += Number(plain.report !== undefined);
      endings.diverges += Number(headline(plain.error ?? "") !== undefined);
      endings.states += plain.report?.pairs ?? 0;
    }
    expect(endings.conforms).toBeGreaterThan(count / 3);
    expect(endings.diverges).toBeGreaterThanOrEqual(Math.floor(count / 30));
    expect(endings.states).toBeGreaterThan(count * 100);
  });
}
