/** Tests shared memory: the code receives it with each input, and returns its writes in `share`. */
import { expect, it } from "vitest";
import { type Goal, lockstep, type Process } from "../../../../src/index.ts";
import { checkResult as check } from "../../../check-result.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";

interface Votes {
  readonly [manager: string]: { readonly vote: string };
}

/** A manager that can read all votes. `isAllowed` decides whether it may commit. */
const manager = (isAllowed: (votes: readonly string[]) => boolean): Process => ({
  matching: "inferred",
  recover: () => ({}),
  step(_state, { type, shared }, { name }) {
    const votes = Object.values(shared as Votes).map(({ vote }) => vote);
    const { vote } = shared[name];
    const set = (next: string) => ({ share: { [name]: { vote: next } } });
    if (type === "prepare" && vote === "Working") return set("Prepared");
    if (type === "commit" && vote === "Prepared" && isAllowed(votes)) return set("Committed");
    if (type === "abort" && ["Working", "Prepared"].includes(vote) && !votes.includes("Committed"))
      return set("Aborted");
    return undefined;
  },
});
const commit = new URL("../../../../models/transaction-commit.spec", import.meta.url);

it("accepts managers that read the other managers' votes", async () => {
  const isAllowed = (votes: readonly string[]) => votes.every((vote) => vote === "Prepared" || vote === "Committed");
  const { pairs, never } = await lockstep(commit, { ResourceManager: manager(isAllowed) });
  expect([pairs, never]).toEqual([(await check(commit)).states, []]);
});

it("finds a manager that ignores the other votes", async () => {
  const report = await failureOf("models/transaction-commit.spec", { ResourceManager: manager(() => true) });
  expect(report).toContain("canCommit is false");
  expect(report).toMatch(/r\d.vote +Committed +Aborted/);
});

it("finds a manager that starts late and overwrites the other votes", async () => {
  const right = manager(() => false);
  const clearing: Process = {
    ...right,
    step(state, input, me) {
      const clean = Object.fromEntries(me.nodes.ResourceManager.map((name: string) => [name, { vote: "Working" }]));
      return input.type === "start" ? { share: clean } : right.step(state, input, me);
    },
  };
  expect(await failureOf(commit.pathname, { ResourceManager: clearing })).toMatch(/r\d.vote +Working +Prepared/);
});

/** Peterson's lock. Its critical section has no observable effect. */
const peterson: Process = {
  uses: ["turns"],
  inputs: () => [{ type: "goOn", from: "client" }],
  matching: "inferred",
  recover: () => ({ at: "start" }),
  step({ at }, { type, shared }, { name }) {
    if (type !== "goOn") return undefined;
    const other = name === "p1" ? "p2" : "p1";
    if (at === "start") return { state: { at: "wants" }, share: { [name]: { wants: true } } };
    if (at === "wants") return { state: { at: "waits" }, share: { turns: { 1: other } } };
    if (at === "waits" && shared[other].wants && shared.turns[1] !== name) return undefined;
    if (at === "waits") return { state: { at: "inside" } };
    return { state: { at: "start" }, share: { [name]: { wants: false } } };
  },
};

it("accepts a lock built from shared variables", async () => {
  expect((await lockstep("models/from-tla/peterson.spec", { Process: peterson })).pairs).toBeGreaterThan(10);
});

it("finds a lock that does not wait", async () => {
  const rude: Process = {
    ...peterson,
    step: (state, input, me) =>
      peterson.step(state, { ...input, shared: { ...input.shared, turns: { 1: me.name } } }, me),
  };
  expect(await failureOf("models/from-tla/peterson.spec", { Process: rude })).toMatch(/p\d.wants +False +True/);
});

it("passes shared memory to the goal", async () => {
  const goal: Goal = {
    requests: ["prepare", "commit"].map((type) => ({ type, once: true })),
    missing: (_states, shared: Votes) => Object.values(shared).find(({ vote }) => vote === "Working") && "work",
  };
  const found = (isAllowed: boolean) =>
    lockstep({ model: commit, processes: { ResourceManager: manager(() => isAllowed) }, goal });
  expect((await found(false).catch(({ message }: Error) => message)) as string).not.toContain("work");
  const lazy: Process = { ...manager(() => false), step: () => undefined };
  const report = lockstep({ model: commit, processes: { ResourceManager: lazy }, goal });
  await expect(report).rejects.toThrow("does not reach its goal: work");
});

it("reports variables that cannot be shared", async () => {
  const model = "models/from-tla/peterson.spec";
  expect(await failureOf(model, { Process: { ...peterson, uses: ["turn"] } })).toContain("(global variables: turns");
  expect(await failureOf(model, { Process: { ...peterson, uses: [] } })).toContain(
    "p1 writes turns to shared memory, but the model does not share it",
  );
});
