/** Stops a command at each of its polls in turn. What it has decided stays decided, and a stop is never a pass. */
// @module-tag slow
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import type { CheckItem } from "../../../../src/output/report/index.ts";
import { stoppingAt } from "../../../supervised.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const tank = (rest: string) => `model Tank
param Max = 4
state level: 0..4 = 0
action fill when level < Max { level += 1 }
fair weak fill
terminal when True
invariant Sane: level ≥ 0
${rest}
`;
const low = "invariant Low: level < 2";

const cases = [
  ["a profile", tank(""), "--profile"],
  ["coverage", tank(""), "--coverage"],
  ["a search that continues", tank(low), "--continue"],
  ["walks", tank(low), "--simulate --walks 2"],
  ["guided walks", tank(low), "--simulate --guided --walks 2"],
  [
    "temporal properties",
    tank("property Full: eventually level = 4 property Dry: always eventually level = 0"),
    "--engine interpreter",
  ],
  [
    "configurations",
    tank("check one { Max = 1 } expect holds check two { Max = 2 } expect holds"),
    "--all --engine interpreter",
  ],
  [
    "an axiom table",
    `use "../spec/small.spec" ${tank("satisfies Small with { v = level } check one { Max = 1 } expect holds check two { Max = 2 } expect holds")}`,
    "--config one --config two --engine interpreter",
  ],
] as const;

describe.each([
  ["time", 3],
  ["interrupted", 130],
] as const)("a stop (%s)", (reason, code) => {
  it.each(cases)("keeps the results of %s", async (name, text, flags) => {
    async function run(poll: number) {
      const host = createFakeHost(
        new Map([
          ["models/m.spec", text],
          ["spec/small.spec", "theory Small state v: 0..9 axiom Bounded: v < 3"],
        ]),
      );
      const { environment, counter } = stoppingAt(poll, reason);
      const exit = await main(
        [
          name === "an axiom table" ? "spec/small.spec" : "models/m.spec",
          "--json",
          "--max-time",
          "1000",
          ...flags.split(" "),
        ],
        { ...host, ...environment },
      );
      const json = JSON.parse(host.written.flatMap((one) => (one.stream === "output" ? one.text : [])).join(""));
      const decided = (json.checks as CheckItem[]).filter(
        ({ verdict }) => verdict === "holds" || verdict === "violated",
      );
      return { exit, polls: counter.polls, decided: decided.map((one) => `${one.suite} ${one.name} ${one.verdict}`) };
    }
    const whole = await run(Infinity);
    let earlier: readonly string[] = [];
    for (let poll = 1; poll <= whole.polls; poll++) {
      const { exit, decided } = await run(poll);
      expect([code, whole.exit], `poll ${poll}`).toContain(exit);
      expect(whole.decided, `poll ${poll}`).toEqual(exit === 0 ? decided : expect.arrayContaining(decided));
      expect(decided, `poll ${poll}`).toEqual(expect.arrayContaining([...earlier]));
      earlier = decided;
    }
    expect(earlier).not.toEqual([]);
  });
});
