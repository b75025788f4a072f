/** A Vitest reporter for CI that lists the slowest test files. */
import type { Reporter, TestModule } from "vitest/node";

const shown = 20;

export default class SlowestFiles implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const slowest = modules
      .map((module) => ({ name: module.relativeModuleId, seconds: module.diagnostic().duration / 1000 }))
      .sort((a, b) => b.seconds - a.seconds)
      .slice(0, shown);
    console.log(`\nThe ${slowest.length} slowest files, in seconds`);
    for (const { name, seconds } of slowest) console.log(`${seconds.toFixed(1).padStart(7)}  ${name}`);
  }
}
