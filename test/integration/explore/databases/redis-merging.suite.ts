/** Merging the states of Redis must neither lose an outcome nor add one. The reference runs every order. */
import { afterAll, beforeAll, expect, it } from "vitest";
import { bucketOf, type Sample } from "../../../sample.ts";
import { slowIf } from "../../../tiers.ts";
import { outcomesOf } from "./redis-scripts.ts";
import { startRedis } from "./servers.ts";

const setup = "SET k 0 PX 100\nSADD s a b c\nXGROUP CREATE x g $ MKSTREAM";
const hashOfScript = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";

/** The actions of one theme interfere through state that conditions do not see. A number sleeps. */
const themes = Object.entries({
  watch: ["WATCH k; MULTI\r\nINCR k\r\nEXEC", "WATCH k; 100; MULTI; EXEC", "SET k 0 KEEPTTL", "MULTI; DEL k; EXEC"],
  expiry: ["PEXPIRE k 200", "PERSIST k", "100; PTTL k", "SET k 0 PX 50", "50; SET k 1 NX PX 50"],
  blocking: ["BLPOP l 0.1", "BLPOP m l 0.2", "RPUSH l 1", "100; RPUSH l 2", "BLMOVE l m LEFT LEFT 0.1"],
  messages: ["SUBSCRIBE c; 100", "PSUBSCRIBE c*", "PUBLISH c 1", "PUBLISH c 2"],
  streams: [
    "XADD x * f 1",
    "XREAD BLOCK 100 STREAMS x $",
    "XREADGROUP GROUP g p BLOCK 100 STREAMS x >",
    "XREADGROUP GROUP g q STREAMS x >; XPENDING x g",
    "XADD x MAXLEN 0 * f 2",
  ],
  random: ["SPOP s", "SRANDMEMBER s", "SADD s a", "EVAL 'return math.random(9)' 0"],
  scripts: ["EVAL 'return 1' 0", `EVALSHA ${hashOfScript} 0`, "SCRIPT FLUSH"],
  databases: ["SELECT 1; HLEN h", "HSET h p 1", "HSET h q 1; HKEYS h", "MOVE h 1"],
});

/** In each, two orders lead to the same data, and differ only in the sessions or their replies. */
const fixedCases = Object.entries({
  "a watched key gets its old value": [["WATCH k", 1, "MULTI", "EXEC"], ["SET k 0 KEEPTTL"]],
  "the order of waiters": [["BLPOP l 1"], ["BRPOP l 1"], [1, "RPUSH l 1"]],
  "the order of messages": [
    ["SUBSCRIBE c", 2],
    [1, "PUBLISH c 1"],
    [1, "PUBLISH c 2"],
  ],
  "the keys at the time of a page": [
    ["SCAN 0 COUNT 1", "SSCAN s 0 COUNT 1"],
    ["DEL k", "SET k 0", "SREM s a", "SADD s a"],
  ],
}).map(([name, scripts]) => ({ name, scripts, faults: {} }));

function caseOf(seed: number, index: number) {
  let draws = 0;
  const pick = (items) => items[bucketOf(`${seed} ${draws++}`, items.length)];
  const [, actions] = themes[seed % themes.length]!;
  const [lengths, faults] = pick([
    [[2, 2], {}],
    [[1, 1, 1], {}],
    [[1, 2], { fail: 1 }],
    [[1, 1], { crash: 1 }],
    [[1, 2], { late: 1 }],
    [[1, 1], { outage: 1 }],
  ]);
  // The fault `late` should also meet a timer.
  const pause = faults.late ? [50] : [];
  const action = () =>
    pick(actions)
      .split("; ")
      .map((line) => Number(line) || line);
  return {
    name: `case ${index + 1}`,
    faults,
    scripts: lengths.map((length, at) => [at === 0 ? pause : [], ...Array.from({ length }, action)].flat()),
  };
}

export function redisMergingTests(sample: Sample): void {
  const stores: Awaited<ReturnType<typeof startRedis>>[] = [];
  beforeAll(async () => void stores.push(await startRedis(setup), await startRedis(setup, { exact: true })));
  afterAll(() => Promise.all(stores.map((store) => store.close())));

  const cases = [...sample.seeds(sample.isExtended ? 60 : 8).map(caseOf), ...(sample.isExtended ? [] : fixedCases)];
  for (const { name, scripts, faults } of cases)
    it(name, slowIf(/^case [^1]/.test(name)), async () => {
      const merged = await outcomesOf(stores[0], scripts, { faults });
      expect(merged, JSON.stringify({ scripts, faults })).toEqual(await outcomesOf(stores[1], scripts, { faults }));
      expect(merged).not.toEqual([]);
    });
}
