/** Stops an induction at each of its queries in turn. It keeps the claims that are decided, and only those. */
import { expect, it } from "vitest";
import { cached } from "../../../src/base/support/index.ts";
import { supervised } from "../../supervised.ts";
import { closeSolverAfterAll, proveModel, solve } from "./support.ts";

closeSolverAfterAll();

const answers = new Map<string, Promise<string>>();

// `NotFive` is true but not inductive, and the proof of `Unflagged` assumes it.
const model = `model Steps
state x: 0..9 = 0
state y: 0..1 = 0
state flag: Bool = False
action add when x < 6 { x += 2 }
action mark when x = 5 { flag := True }
action clear { y := 0 }
invariant Zero: y = 0
invariant Unflagged: ¬flag
invariant NotFive: x ≠ 5
invariant Small: x < 8
`;

it.each([
  ["time", 3],
  ["interrupted", 130],
] as const)("keeps decided claims and counterexamples (%s)", { tags: "slow" }, async (limit, exit) => {
  async function run(last: number) {
    let queries = 0;
    const watch =
      limit === "time"
        ? supervised({ now: () => (queries >= last ? 1e9 : 0) }, { maxTime: 1000 })
        : supervised({}, { stopsIf: () => queries >= last });
    const counted = (script: string) => {
      queries++;
      return cached(answers, script, () => solve(script));
    };
    return { ...(await proveModel(model, { watch, solver: { solve: counted } })), queries };
  }
  const whole = await run(Infinity);
  expect(whole.statuses).toMatchObject({ Zero: "proved", Unflagged: "depends", NotFive: "not inductive" });
  const kept = new Set<string>();
  for (let last = 1; last < whole.queries; last++) {
    const stopped = await run(last);
    expect(stopped).toMatchObject({ verdict: "not proved", limit, exit });
    for (const { name, status } of stopped.claims) {
      if (status === "proved" || status === "not inductive") kept.add(name);
      if (kept.has(name)) expect(status, `${name} after query ${last}`).toBe(whole.statuses[name]);
    }
  }
  expect([...kept]).toEqual(expect.arrayContaining(["Zero", "NotFive"]));
});

it("proves no temporal property if the time ends during its queries", async () => {
  const text = "model Count state x: 0..2 = 0 action up when x < 2 { x += 1 } fair weak up property Ends: ◇ x = 2";
  let queries = 0;
  const watch = supervised({ now: () => (queries >= 2 ? 1e9 : 0) }, { maxTime: 1000 });
  const counted = (script: string) => {
    queries++;
    return solve(script);
  };
  expect(await proveModel(text, { watch, only: ["Ends"], solver: { solve: counted } })).toMatchObject({
    limit: "time",
    exit: 3,
    statuses: { Ends: "undecided" },
  });
});

const [easy, hard] = ["invariant Easy: x ≠ 1", "invariant Hard: x ≠ 77"];

it.each([
  [easy, hard, 1],
  [hard, easy, 1],
  [easy, hard, 1000],
  [hard, easy, 1000],
])("proves an easy claim before any long query (%s, %s, effort %i)", async (first, second, effort) => {
  let isLate = false;
  const watch = supervised({ now: () => (isLate ? 1e9 : 0) }, { maxTime: 1000 });
  const failsOnHard = async (script: string) => {
    if (!/ 77\b/.test(script)) return solve(script);
    isLate ||= !script.includes("mbqi false") || Number(/:rlimit (\d+)/.exec(script)![1]) > 500_000;
    return "unknown";
  };
  const text = `model Even\nstate x: 0..100 = 0\naction add when x < 99 { x += 2 }\n${first}\n${second}`;
  expect(await proveModel(text, { watch, effort, solver: { solve: failsOnHard } })).toMatchObject({
    limit: "time",
    statuses: { Easy: "proved", Hard: "undecided", noModelError: "proved" },
  });
});

it("has found a possible model error if it is stopped in a proof of progress", async () => {
  const failing = `model Gate
state x: 0..2 = 0
state step: 1..3 = 1
action up when x < 2 { x += step }
action reset when x = 2 { x := 0 }
fair weak up
property Live: ◇ x = 2`;
  let isInProgress = false;
  const { statuses, limit } = await proveModel(failing, {
    only: ["Live"],
    watch: supervised({}, { stopsIf: () => isInProgress }),
    onQuery: (query) => {
      isInProgress ||= query.claim === "Live";
    },
  });
  expect([limit, statuses.noModelError]).toEqual(["interrupted", "not inductive"]);
});
