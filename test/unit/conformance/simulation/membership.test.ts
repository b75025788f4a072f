/** Tests that simulation runs a definition's `membership`. */
import { simulate } from "lockstep";
import { expect, it } from "vitest";
import { ballot } from "./ballot.mjs";
import { simulatorOf } from "./simulators.ts";

/** The voters of `ballot.spec`, of which the first also keeps a list of members. */
function club({ membership = {}, ...more } = {}) {
  const { Voter } = ballot().processes;
  const recover = () => ({ ...Voter.recover(), members: ["v1", "v2"] });
  function step(state, input, me) {
    const { type, node, from } = input;
    if (type !== "join" && type !== "leave") return Voter.step(state, input, me);
    const members = me.nodes.Voter.filter((one) => (one === node ? type === "join" : state.members.includes(one)));
    return { state: { ...state, members }, send: { type: "changed", to: from } };
  }
  const change = (type: string) =>
    function* (node: string) {
      return (yield { to: "v1", request: { type, node }, within: 2000 })?.type;
    };
  return ballot({
    processes: { Voter: { recover, step } },
    membership: { initial: () => ["v1", "v2"], join: change("join"), leave: change("leave"), ...membership },
    sizes: [],
    ...more,
  });
}

const rule = (isWrong) => () => ({
  Rule: (states) => (isWrong(states.get("v1")?.members ?? ["v1"]) ? "no" : undefined),
});
const neverThree = rule(({ length }) => length === 3);
const seeds = [1, 2, 3, 4, 5, 6];

function traceOf(protocol, seed: number) {
  const lines: string[] = [];
  return { ...simulatorOf(protocol).run(seed, (line) => lines.push(line)), lines };
}

it("finds a bug that needs a change, shrinks the changes, and repeats it from the seed", async () => {
  const wrong = club({ properties: neverThree });
  const { message } = await simulate(wrong, { seeds: 6, validate: "none" }).catch((error) => error);
  expect(message).toMatch(/operator-1 +invokes join v3/);
  expect(message).toMatch(/\b[1-3] membership change/);
  expect(message).toMatch(/`simulate:\s+false`/);
  const seed = Number(/fails with seed (\d+)/.exec(message)![1]);
  expect(simulatorOf(wrong).run(seed).violation).toMatchObject({ rule: "Rule" });
  await simulate(club({ properties: neverThree, membership: { simulate: false } }), { seeds: 6, validate: "none" });
});

it("keeps the run that a seed selects without a membership", () => {
  const [changing, fixed] = [traceOf(club(), 7), traceOf({ ...club(), membership: undefined }, 7)];
  expect(changing.lines).toEqual(fixed.lines);
  expect(changing.steps).toBeGreaterThan(fixed.steps);
  const wrong = club({ properties: () => ({ Rule: (states) => (states.get("v2")?.won ? "no" : undefined) }) });
  const { violation, steps } = traceOf({ ...wrong, membership: undefined }, 7);
  expect(violation).toBeDefined();
  expect(traceOf(wrong, 7)).toMatchObject({ violation, steps });
});

it("never removes the last member, restores the initial ones for the goal, and stays out of the final output", () => {
  const sizes = new Set<number>();
  const simulator = simulatorOf(
    club({
      properties: rule(({ length }) => sizes.add(length) && length === 0),
      goal: { missing: (states) => (`${states.get("v1").members}`.startsWith("v1,v2") ? undefined : "a founder") },
      output: {
        None: ({ requests, responses }) => [...requests, ...responses].find(({ type }) => type !== "ask")?.type,
      },
    }),
  );
  for (const seed of seeds) expect(simulator.run(seed).violation).toBeUndefined();
  expect([...sizes].sort()).toEqual([1, 2, 3]);
});

it("passes if commands reject every node, need a file, or never finish", () => {
  const commands = [
    // biome-ignore lint/correctness/useYield: it ends before its first request
    function* (_node, client) {
      return client.reject("no");
    },
    function* (_node, client) {
      yield { within: 1 };
      return client.readFile("members.txt");
    },
    function* () {
      for (;;) yield { within: 100 };
    },
  ];
  for (const command of commands) {
    const { violation, changes } = simulatorOf(club({ membership: { join: command, leave: command } })).run(1);
    expect([violation, changes]).toEqual([undefined, 0]);
  }
});

it("reports a command that throws, and an invalid list of initial members", () => {
  const ruleOf = (membership) => simulatorOf(club({ membership })).run(1).violation?.rule;
  const broken = () => {
    throw new Error("oops");
  };
  expect(ruleOf({ join: broken, leave: broken })).toMatch(/^`membership\.(join|leave)` throws Error: oops/);
  expect(ruleOf({ initial: () => ["v9"] })).toBe("`membership.initial` must return some of v1, v2, v3");
});

it("finds a bug that every change of the membership repairs", async () => {
  const { Voter } = club().processes;
  const step = (state, input, me) => Voter.step(input.node ? { ...state, isRepaired: true } : state, input, me);
  const goal = { missing: (states) => (states.get("v1").isRepaired ? undefined : "it is not repaired") };
  const protocol = club({ processes: { Voter: { ...Voter, step } }, goal });
  await expect(simulate(protocol, { seeds: 6, validate: "none" })).rejects.toThrow("it is not repaired");
});
