/**
 * Tests profiling and coverage. A profile covers the same states as the search, so its totals must equal the search's
 * statistics. Coverage must count real steps only, not speculative evaluation.
 */

import { describe, expect, test } from "vitest";
import { positionAt, spanText } from "../../../../src/base/source/index.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { measureCoverage } from "../../../../src/checker/driver/after-search/coverage.ts";
import { profile } from "../../../../src/checker/driver/after-search/profile.ts";
import { checkSafety } from "../../../../src/checker/driver/search/safety.ts";
import { createMachine } from "../../../../src/checker/interpreter/index.ts";
import { DistinctValues } from "../../../../src/checker/search/profile/distinct-values.ts";
import { lcovText } from "../../../../src/output/report/index.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { modelOf, modelOfText } from "../../../unit/checker/engine/differential.ts";

const request = {
  engine: "compiled",
  continue: false,
  deadlock: true,
  exact: false,
  workers: 1,
  maxMemory: 2 ** 28,
} as const;

const models = ["chang-roberts", "dining-philosophers", "ewd840", "nbacc-ray97", "peterson", "tcommit", "two-phase"];

describe("a profile", () => {
  test.each(models)("of %s adds up to the statistics of its search", { tags: "slow" }, async (name) => {
    const machine = createMachine(modelOf(`models/from-tla/${name}.spec`));
    const host = createFakeHost(new Map());
    const { verdict } = await checkSafety(machine, request, new Supervisor(host));
    const found = await profile(machine, verdict, request, new Supervisor(host));
    const sum = (key: "fired" | "fresh" | "cut") => found.actions.reduce((total, action) => total + action[key], 0);
    const { states, transitions, cut } = verdict.statistics;
    const initial = machine.initialStates().states.length;
    expect({ states: found.states, transitions: found.transitions }).toEqual({ states, transitions });
    expect({ fired: sum("fired") + initial, fresh: sum("fresh") + initial }).toEqual({
      fired: transitions,
      fresh: states,
    });
    expect(sum("cut")).toBe(cut);
    for (const { enabled, fired } of found.actions) expect(enabled).toBeLessThanOrEqual(Math.max(fired, states));
    const coverage = await measureCoverage(machine.model, request, new Supervisor(host));
    expect(coverage.isPartial).toBe(false);
    expect(coverage.states).toBe(states);
    const taken = coverage.points
      .filter(({ kind }) => kind === "action")
      .reduce((total, { count }) => total + count, 0);
    expect(taken).toBe(sum("fired"));
  });

  test("ends where a violation ended the search", async () => {
    const text = `model Up
process P as p[1..2] { durable n: 0..9 = 0
  action up when n < 9 { n += 1 } }
invariant Low: forall p in P: p.n < 3
`;
    const machine = createMachine(modelOfText(text));
    const host = createFakeHost(new Map());
    const { verdict } = await checkSafety(machine, request, new Supervisor(host));
    const found = await profile(machine, verdict, request, new Supervisor(host));
    expect(verdict.findings.length).toBe(1);
    expect(found.states).toBe(verdict.statistics.states);
    expect(found.transitions).toBe(verdict.statistics.transitions);
  });
});

test("distinct values are counted as rows", { tags: "slow" }, () => {
  const values = new DistinctValues();
  const cells = Int32Array.of(1, 2, 1, 2, 1, 3, -1, 2);
  for (const from of [0, 2, 4, 6]) values.add(cells, from, 2);
  expect(values.count).toBe(3);
  const many = new DistinctValues();
  for (let at = 0; at <= 2 ** 20; at++) many.add(Int32Array.of(at), 0, 1);
  expect(many.count).toBeUndefined();
});

describe("coverage", () => {
  const gapsOf = async (text: string): Promise<readonly string[]> => {
    const { gaps } = await measureCoverage(modelOfText(text), request, new Supervisor(createFakeHost(new Map())));
    return gaps.map(({ kind, span, name }) => {
      const { line, column } = positionAt(span.source, span.start);
      return `${line}:${column} ${kind}${name ? ` ${name}` : ""}`;
    });
  };
  const model = (body: string, rest = ""): string => `model M
process P as p[1..2] { durable n: 0..2 = 0; durable ok: Bool = False
${body} }
${rest}
`;

  test.each([
    [
      "no gaps in a fully covered model",
      "  action up when n < 2 { n += 1 }\n  action down when n > 0 { n -= 1 }",
      "",
      [],
    ],
    ["a guard that is never true", "  action up when n > 2 and ok { n -= 1 }", "", ["3:18 never true P.up"]],
    ["the second conjunct of a guard", "  action up when n < 2 and ok { n += 1 }", "", ["3:28 never true P.up"]],
    [
      "a branch that is never taken",
      "  action up when n < 2 { if n < 2 { n += 1 } else { n := 0; ok := True } }",
      "",
      ["3:53 never executed"],
    ],
    [
      "a branch of an expression",
      "  action up when n < 2 { n := if n >= 0 then n + 1 else 0 }",
      "",
      ["3:57 never evaluated"],
    ],
    [
      "a premise that is never true",
      "  action up when n < 2 { n += 1 }",
      "invariant I: forall p in P: p.ok => p.n = 0",
      ["4:29 never true"],
    ],
    [
      "no gap in a negated condition",
      "  action up when n < 2 { n += 1 }",
      "invariant I: not (exists p in P: p.ok)",
      [],
    ],
  ])("finds %s", async (_name, body, rest, expected) => {
    expect(await gapsOf(model(body, rest))).toEqual(expected);
  });

  test("does not count speculative evaluation", async () => {
    // A loop over unordered members also runs in reverse, to check that the order does not matter.
    const text = `model Loop
type Key = symmetric k[1..2]
process P as p[1..1] { durable seen: Set<Key> = {}
  action all when len(seen) = 0 { for k in Key { seen := seen union {k} } } }
terminal when True
`;
    const found = await measureCoverage(modelOfText(text), request, new Supervisor(createFakeHost(new Map())));
    const inLoop = found.points.filter(
      ({ kind, span }) => kind === "statement" && spanText(span) === "seen := seen union {k}",
    );
    expect(inLoop.map(({ count }) => count)).toEqual([2]);
    expect(lcovText("Loop (small)", found, String)).toMatch(
      /^TN:lockstep_Loop_small\nSF:test\.spec\n[\s\S]*end_of_record\n$/,
    );
  });
});
