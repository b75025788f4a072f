/**
 * Vitest's runner, which also tags each test by `test/measured-tiers.json`. For `npm run test:tiers`, it measures each
 * test instead.
 */
import { readFileSync } from "node:fs";
import { type RunnerTask, type TestContext, TestRunner } from "vitest";
import { measuredTiersIn, tierOfFile } from "./tiers.ts";

const isMeasuring = process.env.TEST_MEASURE !== undefined;
const measured = isMeasuring ? {} : measuredTiersIn(`${import.meta.dirname}/..`);

/** The CPU time of this process and of the children that have ended. Linux counts it in hundredths of a second. */
function cpuSeconds(): number {
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)!.split(" ");
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / 100;
}

export default class TaggingRunner extends TestRunner {
  /** When a test last started or ended. So concurrent tests share their time, and none of it counts twice. */
  #counted = 0;

  /** Vitest calls this when a test is declared, and so before it selects tests by their tags. */
  override extendTaskContext(context: TestContext): TestContext {
    const { file, fullTestName, tags = [] } = context.task;
    const tier = measured[file.name]?.[fullTestName];
    if (tier === "full") tags.push("slow");
    if (tier === undefined && tierOfFile(file.name) === "unit" && !tags.includes("slow")) tags.push("quick");
    return super.extendTaskContext(context);
  }

  override onBeforeRunTask(test: RunnerTask): Promise<void> {
    if (isMeasuring) this.#counted = cpuSeconds();
    return super.onBeforeRunTask(test);
  }

  override onAfterRunTask(test: RunnerTask): void {
    super.onAfterRunTask(test);
    if (!isMeasuring) return;
    const now = cpuSeconds();
    Object.assign(test.meta, { cpuSeconds: now - this.#counted });
    this.#counted = now;
  }
}
