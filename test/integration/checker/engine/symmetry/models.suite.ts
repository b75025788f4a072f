/**
 * Searches the bundled models with and without symmetry reduction. The verdicts must match, counterexamples must be
 * real behaviours, and there must be one representative per orbit.
 */
import { expect, it } from "vitest";
import { symmetryOf } from "../../../../../src/language/ir/index.ts";
import { specs } from "../../../../e2e/models/expectations.ts";
import { configurationsOf, modelOf } from "../../../../e2e/models/model.ts";
import type { Sample } from "../../../../sample.ts";
import { compareReduced, withoutTemporalProperties } from "../../../../unit/checker/engine/symmetry/comparison.ts";

const maxStates = 400_000;
const maxCounted = 3_000;

/** The configurations, besides `deep`, that have more than `maxStates` states without the reduction. */
const tooLarge: Readonly<Record<string, readonly string[]>> = {
  "models/as-written/raft-start-election.spec": ["othersVotes", "twinOfFour"],
  "models/channel-handshake.spec": ["twoConnections"],
  "models/failure-detector-timed.spec": ["three"],
  "models/from-tla/two-phase.spec": ["eight"],
  "models/kafka-replication.spec": ["elections"],
  "models/lease-lock.spec": ["longer"],
  "models/logless-reconfiguration.spec": ["default", "terms"],
  "models/multi-paxos-service.spec": ["majorities"],
  "models/multi-paxos.spec": ["again", "pipeline", "ballots", "five"],
  "models/paxos-stable-leader.spec": ["minorityCrashes"],
  "models/paxos.spec": ["ballots", "five"],
  "models/pbft.spec": ["default", "views"],
  "models/quorum-replication.spec": ["default", "three", "membership"],
  "models/raft-compaction.spec": ["conflicts"],
  "models/raft-low-acks.spec": ["default", "four", "logs", "restarts"],
  "models/raft-membership.spec": ["goesBack", "rivals", "jointOfFour"],
  "models/raft-permissive.spec": ["default", "four", "logs", "restarts"],
  "models/raft.spec": ["default", "logs", "terms", "five", "fiveCommit"],
  "models/recovery.spec": ["returns"],
  "models/registry.spec": ["rights", "roles"],
  "models/sharded-store.spec": ["threeReplicas"],
  "models/zab.spec": ["threeEpochs"],
};

const paths = ["models", "models/as-written", "models/from-tla"].flatMap(specs);

const comparableConfigurations = (path: string): readonly string[] =>
  configurationsOf(path)
    .map(({ name }) => name)
    .filter((name) => name !== "deep" && !tooLarge[path]?.includes(name))
    .filter((config) => symmetryOf(withoutTemporalProperties(modelOf(path, { config }))).sorts.length > 0);

export function symmetricModelTests(sample: Sample): void {
  const cases = sample.cases(paths, 6).flatMap((path) => comparableConfigurations(path).map((name) => [path, name]));

  it("includes enough symmetric configurations", () =>
    expect(cases.length).toBeGreaterThanOrEqual(sample.isExtended ? 20 : 10));

  it.each(cases)("%s, %s", { tags: "slow" }, async (path, config) => {
    const { differences, verdict, states, orbits } = await compareReduced(
      modelOf(path, { config }),
      maxStates,
      maxCounted,
    );
    expect(differences).toEqual([]);
    if (verdict === "holds" && states <= maxCounted) expect(orbits).toBeGreaterThan(0);
  });

  if (sample.isExtended)
    it("models/raft.spec has one representative per orbit of the interpreter's states", async () => {
      const { differences, states, orbits } = await compareReduced(modelOf("models/raft.spec"), 200_000);
      expect(differences).toEqual([]);
      expect(states).toBeGreaterThan(100_000);
      expect(orbits).toBeLessThan(states / 5);
    });
}
