/**
 * Tests that the compiled engine, with one worker and with two, gives the interpreter's results on every bundled model.
 * Models also run with a trap, an invariant that fails after several steps, so that there is a counterexample to
 * compare. The larger models are slow in the interpreter and form the extended sample.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { compileAndSearch } from "../../../../src/checker/driver/search/compiled.ts";
import { asSearchable, createMachine, type Machine } from "../../../../src/checker/interpreter/index.ts";
import { search } from "../../../../src/checker/search/index.ts";
import type { Model } from "../../../../src/language/ir/index.ts";
import { modelOf, root, type Variation } from "../../../e2e/models/model.ts";
import { type Found, findingsOf } from "../../../fuzz/soundness/examine.ts";
import type { Sample } from "../../../sample.ts";
import { realTime, supervised } from "../../../supervised.ts";
import { bundleWorker, type WorkerBundle } from "../../../unit/checker/search/worker-bundle.ts";

interface Case {
  readonly path: string;
  readonly config?: string;
  readonly settings?: string;
  /** The minimum number of states that the search must visit (default 1,000). */
  readonly least?: number;
  /** An extra property that the model violates. */
  readonly trap?: string;
  /** The interpreter takes seconds on this model. */
  readonly slow?: true;
}

const invariant = (reached: string) => `invariant Trap: ¬(${reached})`;

const cases: readonly Case[] = [
  { path: "models/paxos.spec", slow: true, trap: invariant("∃ l ∈ Learner: l.decided ≠ None") },
  { path: "models/raft.spec", slow: true },
  { path: "models/raft.spec", config: "values", slow: true, trap: invariant("∃ s ∈ Server: s.commitIndex > 0") },
  {
    path: "models/two-phase-commit.spec",
    config: "partitioned",
    slow: true,
    trap: invariant("∀ r ∈ ResourceManager: r.vote = Committed"),
  },
  { path: "models/two-phase-commit.spec", config: "blocks", least: 0 },
  { path: "models/transaction-commit.spec", least: 0, trap: invariant("∃ r ∈ ResourceManager: r.vote = Committed") },
  { path: "models/voting.spec", least: 500, trap: invariant("∃ a ∈ Acceptor: len(a.votes) = 2") },
  { path: "models/consensus.spec", least: 0 },
  { path: "models/replicated-log.spec", least: 0 },
  { path: "models/as-written/paxos-propose-value.spec", slow: true },
  { path: "models/as-written/two-phase-commit-majority.spec", config: "eight", slow: true },
  { path: "models/as-written/two-phase-commit-majority.spec", least: 0 },
  {
    path: "bench/models/raft.spec",
    settings: "MaxElections = 1",
    slow: true,
    trap: invariant("∃ v ∈ Value: acknowledged[v] = Committed"),
  },
  { path: "bench/models/peterson.spec", slow: true, trap: invariant("∃ p ∈ Process: p at critical") },
  { path: "bench/models/two-phase-commit.spec", config: "five", slow: true },
  { path: "models/from-tla/acp-nb.spec", trap: invariant("∀ p ∈ Participant: p.decision = Commit") },
  { path: "models/from-tla/async-termination-detection.spec", trap: invariant("∀ n ∈ Node: n.pending = MostPending") },
  { path: "models/from-tla/bcast-byz.spec", slow: true, trap: invariant("∀ p ∈ honest: p.place = AC") },
  { path: "models/from-tla/chang-roberts.spec", config: "five", trap: invariant("∃ n ∈ Node: n.status = Won") },
  {
    path: "models/from-tla/dining-philosophers.spec",
    config: "ten",
    slow: true,
    trap: invariant("∃ p ∈ Philosopher: ¬p.hungry"),
  },
  { path: "models/from-tla/ewd840.spec", config: "four", slow: true, trap: invariant("detected") },
  {
    path: "models/from-tla/ewd998-small.spec",
    slow: true,
    trap: invariant("detected ∧ (∃ n ∈ Node: n.counter ≠ 0)"),
  },
  {
    path: "models/from-tla/mc-lamport-mutex.spec",
    config: "three",
    slow: true,
    trap: invariant("∃ p ∈ Process: p.critical"),
  },
  { path: "models/from-tla/mc-paxos-tiny.spec", slow: true, trap: invariant("∃ a ∈ Acceptor: len(votes[a]) = 2") },
  { path: "models/from-tla/mc-voting.spec", slow: true, trap: invariant("∃ a ∈ Acceptor: len(a.votes) = 2") },
  { path: "models/from-tla/nbacc-ray97.spec", slow: true, trap: invariant("∀ p ∈ Process: p.place = Commit") },
  { path: "models/from-tla/paxos-commit.spec", trap: invariant("commitSent") },
  { path: "models/from-tla/peterson.spec", config: "two", trap: invariant("∀ p ∈ Process: p.locked ∨ p.other.locked") },
  { path: "models/from-tla/readers-writers.spec", slow: true, trap: invariant("len(waiting) = 2 ∧ len(readers) = 2") },
  {
    path: "models/from-tla/tcommit.spec",
    config: "seven",
    trap: invariant("∃ r ∈ ResourceManager: r.vote = Committed"),
  },
  {
    path: "models/from-tla/two-phase.spec",
    config: "four",
    trap: "step invariant Trap: ∀ r ∈ ResourceManager: ¬(old(r.vote) = Prepared ∧ r.vote = Committed)",
  },
  { path: "models/from-tla/two-phase.spec", config: "five", slow: true },
  // Features that the models above lack: rounds with a Byzantine general, partitions and histories.
  { path: "test/fixtures/models/om1.spec", least: 0, slow: true },
  { path: "test/fixtures/models/om1.spec", config: "three", least: 0 },
  { path: "test/fixtures/models/pbft.spec", config: "two", least: 0, slow: true },
  { path: "test/fixtures/models/causal-store.spec", config: "naive", slow: true },
  { path: "test/fixtures/models/partitioned-register.spec", least: 0 },
];

const watch = supervised(realTime);

/** The statistics, the verdict, each property's result, and every step and state of the counterexample. */
const answerOf = (outcome: Found, machine: Machine) => ({
  ...findingsOf(outcome, machine),
  properties: outcome.properties,
});

async function interpret(model: Model, maxStates?: number) {
  const machine = createMachine(model);
  return answerOf(await search(asSearchable(machine), { watch, maxStates }), machine);
}

/** About as many states as the interpreter visits in a few seconds. */
const maxStates = 5_000;

const folders = ["models", "models/as-written", "models/known-bugs", "models/from-tla"];
const specs = folders.flatMap((below) =>
  readdirSync(join(root, below)).flatMap((name) => (name.endsWith(".spec") ? [`${below}/${name}`] : [])),
);
const others = specs.filter((path) => !cases.some((each) => each.path === path));

export function sameAnswerTests(sample: Sample): void {
  let bundle: WorkerBundle;
  beforeAll(async () => {
    bundle = await bundleWorker();
  });
  afterAll(() => bundle.end());

  async function compiled(model: Model, workers: number, maxStates?: number) {
    const machine = createMachine(model);
    const { outcome } = await compileAndSearch(machine, {
      watch,
      maxStates,
      memoryBytes: 2 ** 29,
      seed: workers,
      workers,
      exact: false,
      startWorker: bundle.startWorker,
      spreadFrom: 50,
    });
    return answerOf(outcome, machine);
  }

  async function expectSame(model: Model, maxStates?: number) {
    const expected = await interpret(model, maxStates);
    for (const workers of [1, 2]) expect(await compiled(model, workers, maxStates)).toEqual(expected);
    return expected;
  }

  const chosen = cases.filter(({ slow }) => Boolean(slow) === sample.isExtended);
  const named = chosen.map((each) => [each.path, each.config ?? each.settings ?? "default", each] as const);

  test.each(named)("%s, %s", async (path, _, { config, settings, least = 1000 }) => {
    const { states } = await expectSame(modelOf(path, { config, settings }), maxStates);
    expect(states).toBeGreaterThanOrEqual(least);
    expect(states).toBeLessThanOrEqual(200_000);
  });

  const trapped = chosen.filter(({ trap }) => trap);
  const namedTraps = trapped.map((each) => [each.path, each.config ?? each.settings ?? "default", each] as const);

  test.each(namedTraps)("%s, %s, with a trap", async (path, _, { config, settings, trap }) => {
    const check = "check default {";
    const variation: Variation = { config, settings, edits: [[check, `${trap}\n${check}`]] };
    const { about, trace } = await expectSame(modelOf(path, variation));
    expect(about).toBe("Trap");
    expect(trace.length).toBeGreaterThan(3);
  });

  // The remaining models are compared up to a small state limit.
  test.each(sample.cases(others, 12))("%s, its first states", async (path) => {
    await expectSame(modelOf(path), 4_000);
  });
}
