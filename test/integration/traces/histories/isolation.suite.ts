/** Compares the dependency graph with a brute-force check that tries every commit order and knows nothing of cycles. */
import { expect, it } from "vitest";
import { checkHistory, readHistory } from "../../../../src/traces/histories/index.ts";
import { graphCheckOf } from "../../../../src/traces/histories/isolation/index.ts";
import type { Sample } from "../../../sample.ts";
import { jsonLines, randomIntegers, transactionEvents } from "./random-transactions.js";

export const levels = ["read-committed", "snapshot-isolation", "serializable", "strict-serializable"] as const;

/** The levels that are not part of that sequence from weak to strong. */
export const otherLevels = ["strong-session-snapshot-isolation", "repeatable-read", "strong-session-serializable"];

/**
 * `states` holds the store after each commit so far, as the values written to each key. `lastCommits` has the index
 * in `states` of each client's latest successful commit.
 */
function hasCommitOrder(remaining, kind, level, states = [{}], lastCommits = {}): boolean {
  if (remaining.every(({ outcome }) => outcome !== "ok")) return true;
  const latest = states.at(-1);
  return remaining.some((next) => {
    if (next.outcome === "fail") return false;
    if (level === "strict-serializable" && remaining.some((one) => one.outcome === "ok" && one.end < next.begin))
      return false;
    const inSession = level.startsWith("strong-session") && next.outcome === "ok";
    if (
      inSession &&
      remaining.some((one) => one.outcome === "ok" && one.client === next.client && one.end < next.begin)
    )
      return false;
    const snapshots = states.slice(inSession ? lastCommits[next.client] : 0);
    const own = {};
    const reads = [];
    for (const [mode, key, value] of next.result ?? next.call.value) {
      const before = own[key] ?? [];
      if (mode !== "r") own[key] = [...before, value];
      else if (next.outcome === "ok")
        reads.push((state) => {
          const items = [...((before.length > 0 ? latest : state)[key] ?? []), ...before];
          return kind === "lists" ? String(items) === String(value) : (items.at(-1) ?? null) === value;
        });
    }
    const isSnapshot = (state) =>
      reads.every((read) => read(state)) && Object.keys(own).every((key) => state[key] === latest[key]);
    const isAllowed =
      level === "read-committed"
        ? reads.every((read) => states.some(read))
        : (level.endsWith("snapshot-isolation") ? snapshots : [latest]).some(isSnapshot);
    if (!isAllowed) return false;
    const after = { ...latest };
    for (const key in own) after[key] = [...(latest[key] ?? []), ...own[key]];
    return hasCommitOrder(
      remaining.filter((one) => one !== next),
      kind,
      level,
      [...states, after],
      inSession ? { ...lastCommits, [next.client]: states.length } : lastCommits,
    );
  });
}

const operationsOf = (events) => readHistory("h", Buffer.from(jsonLines(events)), {}).history.operations;
const check = (operations, kind, isolation) =>
  checkHistory(operations, { ...graphCheckOf(kind)(operations, null, {}), isolation, maxConfigurations: 1e6 });

export function isolationTests(sample: Sample): void {
  it.each(["lists", "registers"])("agrees with brute force on small histories of %s, at every level", (kind) => {
    const levelsSatisfied = new Set<string>();
    for (const seed of sample.seeds(sample.isExtended ? 20_000 : 600)) {
      const random = randomIntegers(-seed);
      const reads = ["latest", "snapshot", "any", "any"][random(4)];
      const sizes = { transactions: 2 + random(6), clients: 1 + random(4), keys: 1 + random(4) };
      const operations = operationsOf(
        transactionEvents(seed, { kind, reads, ...sizes, timeouts: 10, lies: 15 * random(2) }),
      );
      const all = [...levels, ...otherLevels];
      const expected = all.map((level) => hasCommitOrder(operations, kind, level));
      const found = all.map((level) => check(operations, kind, level).verdict);
      expect(found, `seed ${seed}`).toEqual(expected.map((holds) => (holds ? "linearizable" : "violated")));
      if (expected[1] && !expected[2])
        expect(check(operations, kind, "serializable").partitions[0].anomaly.name, `seed ${seed}`).toBe("G2");
      levelsSatisfied.add(expected.map(Number).join(""));
    }
    expect([...levelsSatisfied]).toEqual(
      expect.arrayContaining(["0000000", "1000000", "1100100", "1110010", "1110111", "1111111"]),
    );
  });

  it.each(["lists", "registers"])(
    "accepts longer histories of %s, even if their responses suggest a wrong order",
    (kind) => {
      for (const seed of sample.seeds(sample.isExtended ? 300 : 10))
        for (const [reads, level] of [
          ["latest", "serializable"],
          ["snapshot", "snapshot-isolation"],
        ]) {
          const events = [
            ...transactionEvents(seed, { kind, reads, transactions: 100, clients: 5, keys: 6, timeouts: 5 }),
          ];
          const byClient = operationsOf(events.sort((a, b) => a.process - b.process));
          expect(check(byClient, kind, level).verdict, `seed ${seed}`).toBe("linearizable");
        }
    },
  );
}
