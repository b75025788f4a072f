/** Tests that a pass, a failure and the web UI name the statistics of one model alike, in terms that `explain` knows. */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createProgressLine, verdictTerms } from "../../../../src/output/report/index.ts";
import { createFakeHost } from "../../apps/cli/fake-host.ts";
import { resultOf } from "../view/runs.ts";

const modelWith = (most: number, check = "check default { } expect holds"): string => `model Workers
param Most = ${most}
process Node as n[1..3] {
  durable count: 0..9 = 0
  durable item: 0..1 = 0
  action fetch(next in 0..1) when count = 0 { item := next; count := 1 }
  action add when count > 0 bound count < 3 { count += if count = 1 then 1 + item else 1 }
}
invariant Small: exists a in Node: 2 * a.count <= Most
${check}
`;

async function printed(model: string, ...args: readonly string[]): Promise<string> {
  const host = createFakeHost(new Map([["m.spec", model]]));
  await main(["m.spec", ...args], host);
  return host.written
    .map(({ text }) => text)
    .join("")
    .replace(/\s+/g, " ");
}

const [states, cut, risk] = [/\d representative states/, /\d steps? cut/, /hash collision risk [<≤]/];

describe.each([
  ["symmetry", ["--symmetry", "auto"], { symmetry: "auto" }],
  ["dead data", ["--symmetry", "off", "--reduce", "auto"], { symmetry: "off", reduce: "auto" }],
] as const)("a search reduced by %s", (_name, flags, request) => {
  const summary = async (model: string): Promise<string> => {
    const { data } = await resultOf(model, { engine: "compiled", ...request });
    expect(data.isReduced).toBe(true);
    return [data.verdict, ...data.figures].join(" · ");
  };

  it("has the same terms in every form of a pass", async () => {
    const model = modelWith(6);
    const family = modelWith(6, "check sizes for Most in 6..7 { } expect holds");
    const runs = [[model], [model, "--all"], [family, "-c", "sizes"]];
    for (const [text, ...args] of runs) {
      const [plain, verbose] = [
        await printed(text, ...flags, ...args),
        await printed(text, ...flags, ...args, "--verbose"),
      ];
      for (const term of [/ holds /, states, cut, risk]) expect(verbose).toMatch(term);
      for (const term of [states, cut, risk]) expect(plain).not.toMatch(term);
      expect(plain).toContain("steps beyond `");
    }
    for (const term of [/ holds /, states, cut]) expect(await summary(model)).toMatch(term);
  });

  it("has them in a failure and in an inconclusive verdict", async () => {
    const model = modelWith(5);
    for (const text of [await printed(model, ...flags, "--verbose"), await summary(model)])
      for (const term of [/Workers fails/, states, cut]) expect(text).toMatch(term);
    const stopped = await printed(modelWith(6), ...flags, "--max-states", "4", "--verbose");
    for (const term of [/is inconclusive/, states, risk]) expect(stopped).toMatch(term);
  });
});

it("has the same terms in the progress line and in `explain`", () => {
  const host = createFakeHost(new Map());
  let now = 0;
  const line = createProgressLine(host.errors, "Workers", () => now);
  now = 6000;
  line.show({ states: 20, transitions: 50, depth: 3, queue: 4, areRepresentatives: true });
  expect(host.written.map(({ text }) => text).join("")).toMatch(states);
  for (const term of ["representative states", "steps cut", "hash collision risk"])
    expect(verdictTerms).toHaveProperty([term]);
});
