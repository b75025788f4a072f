/** The commands, clock, setup and refusals of `redis()`. */
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { Client } from "../../../../src/explore/databases/redis/client.ts";
import { launch } from "../../../../src/explore/databases/redis/launch.ts";
import { valueAt, wordsOfLine } from "../../../../src/explore/databases/redis/resp.ts";
import { script } from "../../../clients/redis/raw.js";
import { endsOf, outcomeOf } from "../../../unit/explore/outcomes.ts";
import { nodeOf, outcomesOf, systemOf } from "./redis-scripts.ts";
import { startRedis } from "./servers.ts";

const cache = await startRedis();
const plain = await launch({ bin: process.env.LOCKSTEP_SERVERS, env: process.env, now: 0 });
afterAll(() => Promise.all([cache.close(), plain.server.stop()]));

const start = Date.UTC(2030, 0, 1);
const linesOf = (text: string) => text.split(/\s*;\s+/).map((line) => Number(line) || line);
const inLua = (line) => (typeof line === "number" ? line : `EVAL 'return redis.pcall(unpack(ARGV))' 0 ${line}`);
const dataOf = ({ items, text }) => items?.map(dataOf) ?? text;
const decoded = (replies) => replies.map((bytes) => dataOf(valueAt(bytes) as never));

async function repliesTo(lines, store = cache, options = {}) {
  const outcomes = await outcomesOf(store, [lines], options);
  expect(outcomes).toHaveLength(1);
  return decoded(outcomes[0].a);
}

async function storeWith(setup) {
  const store = await startRedis(setup);
  onTestFinished(() => store.close());
  return store;
}

describe.each(["2", "3"])("in RESP%s, replies are those of a plain server", { tags: "slow" }, (protocol) => {
  async function compare(lines) {
    await plain.admin.askAll([["FLUSHALL"], ["SCRIPT", "FLUSH"]]);
    const client = await Client.open(plain.server, protocol);
    const expected = await client.exchange(lines.map(wordsOfLine));
    client.close();
    const [{ a }] = await outcomesOf(cache, [[`HELLO ${protocol}`, ...lines]]);
    const shown = (bytes, at) => `${lines[at]} → ${JSON.stringify(bytes)}`;
    expect(a.slice(1).map(shown)).toEqual(expected.map(({ bytes }, at) => shown(bytes, at)));
  }

  test("for nulls in a list, and for more arguments than Lua can unpack", () =>
    compare(linesOf(`RPUSH l 1 2 3; MSET n1 a n3 c; SORT l GET n*; SUNION${" none".repeat(9000)}`)));

  test("for scripts, transactions and sessions", () => {
    const sha = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";
    return compare(
      linesOf(`EVALSHA ${sha} 0; MULTI; EVAL 'return 1' 0; DISCARD; SCRIPT EXISTS ${sha}; SCRIPT LOAD 'return 1';
      EVALSHA_RO ${sha} 0; SCRIPT FLUSH; EVALSHA ${sha} 0; EVAL 'return {#KEYS, #ARGV}' 1 k a; EVAL 'return 1' 1; EVAL ( 0;
      EVAL "\\nerror('no')" 0; EVAL "#!lua flags=no-writes\\nreturn redis.call('TTL', 'k')" 0; EVAL 'redis.call("GET")' 0;
      EVAL 'redis.setresp(3) return {redis.call("SMEMBERS", "s"), redis.call("SPOP", "s") == nil}' 0; TTL; NOPE 1; EXEC;
      MULTI; TTL; SET k v; EXEC; MULTI; MULTI; WATCH k; BLPOP l 0; SMEMBERS s; EXEC; WATCH k; SET k v; MULTI; EXEC;
      BLPOP l -1; BLPOP l x; BLPOP k 1; XREAD BLOCK 1.5 STREAMS x 0; SELECT 16; SELECT 1; GET k; RANDOMKEY; MULTI; SELECT 0;
      EXEC; GET k; SUBSCRIBE c; TTL k; PING; UNSUBSCRIBE; GET k`),
    );
  });
});

describe("time", () => {
  const timed =
    linesOf(`SET a 1 PX 5000; SETEX b 2 1; SET c 1; PEXPIREAT c ${start + 1500}; 1499; TTL a; PTTL c; 1; KEYS *;
    TIME; XADD x * f v; XADD x * f v; GETEX a EX 1; 1000; DBSIZE`);

  test.each([
    ["commands", timed],
    ["scripts", timed.map(inLua)],
  ])("%s follow the virtual clock", async (_, lines) => {
    const ids = [0, 1].map((number) => `${start + 1500}-${number}`);
    expect((await repliesTo(lines)).slice(4)).toEqual([
      "4",
      "1",
      ["a", "b"],
      [`${start / 1000 + 1}`, "500000"],
      ...ids,
      "1",
      "1",
    ]);
  });

  test("a transaction runs at the time of EXEC, and fails if a watched key has expired", async () => {
    const replies = await repliesTo(linesOf("MULTI; SET k v PX 100; 500; EXEC; PTTL k; WATCH k; 100; MULTI; EXEC"));
    expect(replies.slice(3)).toEqual(["100", "OK", "OK", null]);
  });

  test("fields expire, on a server that can do that", async () => {
    const [reply] = await plain.admin.exchange([["HTTL", "none", "FIELDS", "1", "f"]]);
    const setup = "HSET h c 1 b 2 a 3\nHPEXPIRE h 100 FIELDS 1 a\nHEXPIRE h 1 FIELDS 1 b";
    if (reply!.type === "-") return expect(startRedis(setup)).rejects.toThrow("unknown command");
    const lines = linesOf("100; HPTTL h FIELDS 3 a b c; HGETALL h; 900");
    const [end] = await outcomesOf(await storeWith(setup), [lines], { now: start + 7000 });
    expect(decoded(end.a)).toEqual([
      ["-2", "900", "-1"],
      ["b", "2", "c", "1"],
    ]);
    return expect(end.cache).toEqual({ h: { c: "1" } });
  });

  test.each([
    ["BRPOP k 1.1", "RPUSH k v"],
    ["BRPOPLPUSH k m 1.1", "RPUSH k v"],
    ["BLMPOP 1.1 1 k LEFT", "RPUSH k v"],
    ["BZPOPMIN k 1.1", "ZADD k 1 v"],
    ["BZMPOP 1.1 1 k MAX", "ZADD k 1 v"],
    ["XREAD BLOCK 1100 STREAMS x $", "XADD x * f v"],
    ["XREADGROUP GROUP BLOCK 1 BLOCK 1100 STREAMS x >", "XADD x * f v"],
  ])("%s is served or times out", { tags: "slow" }, async (wait, write) => {
    const isServedAfter = async (ms: number) =>
      (
        await outcomesOf(cache, [
          ["XGROUP CREATE x BLOCK $ MKSTREAM", wait],
          [ms, write],
        ])
      ).map(({ a }) => a[1].includes("v"));
    expect(await isServedAfter(1099)).toEqual([true]);
    expect((await isServedAfter(1100)).sort()).toEqual([false, true]);
    expect(await isServedAfter(1101)).toEqual([false]);
  });
});

test("random values and hash order depend on the seed alone", { tags: "slow" }, async () => {
  const letters = [..."abcdefghijklmnop"];
  const setup = `SADD s ${letters.toReversed().join(" ")}\nMSET ${letters.join(" 1 ")} 1`;
  const draws = ["SPOP s 3", "SRANDMEMBER s 4", "RANDOMKEY"];
  const random = "EVAL 'return math.random(1e9)' 0";
  const lines = ["SMEMBERS s", "SCAN 0 COUNT 2", random, random, ...draws, ...draws.map(inLua)];
  const [one, other] = [await storeWith(setup), await storeWith(setup)];
  const replies = await repliesTo(lines, one);
  expect(replies[0]).toEqual(letters);
  expect(replies[1][1]).toHaveLength(2);
  expect(replies[2]).not.toBe(replies[3]);
  expect(await repliesTo(lines, other)).toEqual(replies);
  expect((await outcomesOf(one, [draws], { seeds: 20 })).length).toBeGreaterThan(1);
  const { assumptions } = await outcomeOf(systemOf(one, [draws]));
  expect(assumptions.join()).toMatch(/a scan returns no item twice.*one fixed sequence/);
});

describe("setup", () => {
  test("conditions see each type, and no expired key", async () => {
    const store = await storeWith(`# A comment
      SET text "voilà tout"\nSET bytes "\\xff"\nSET gone 1 PX 10\nHSET hash f '{"a": 1}'\nRPUSH list b a\nSADD set b a
      ZADD scores 2 a 1.5 b\nXADD stream * f v\nSELECT 2\nSET text other`);
    const [end] = await outcomesOf(store, [["SELECT 2", "APPEND text s", 10]]);
    expect(end.cache).toEqual({
      text: "voilà tout",
      bytes: "\\xff",
      hash: { f: '{"a": 1}' },
      list: ["b", "a"],
      set: ["a", "b"],
      scores: { b: 1.5, a: 2 },
      stream: [{ id: `${start}-0`, fields: { f: "v" } }],
      "db2/text": "others",
    });
  });

  test("a function needs the password, and its times to live count from the start of each search", async () => {
    let replies: string[] = [];
    const store = await storeWith(async (url) => {
      const { port, password } = new URL(url);
      const lines = ["GET k", `AUTH ${password}`, "SET k v EX 60", "SCRIPT LOAD 'return 7'", "CONFIG SET maxmemory 1"];
      replies = decoded(await script(Number(port), lines));
    });
    expect(replies[0]).toContain("NOAUTH");
    expect(replies[4]).toContain("`CONFIG SET` is not supported");
    for (const now of [undefined, 5000])
      expect(await repliesTo(["PTTL k", `EVALSHA ${replies[3]} 0`, "DEL k"], store, { now })).toEqual([
        "60000",
        "7",
        "1",
      ]);
  });

  test.each([
    ["SET k v\nINCR k", "not an integer or out of range (line 2)"],
    ['SET k "v', "quotes must enclose"],
    ["BLPOP l 0", "`BLPOP` would wait"],
    ["MULTI\nSET k v", "has no `EXEC`"],
  ])("%j fails", (setup, message) => expect(startRedis(setup)).rejects.toThrow(message));

  test("stores are independent", async () => {
    const other = await storeWith("SET k 1");
    const nodes = { a: nodeOf(cache, ["FLUSHALL", "INCR k"]), b: nodeOf(other, ["INCR k"]) };
    const ends = await endsOf({ stores: { cache, other }, nodes }, ({ cache: { k }, other }) => [k, other]);
    expect(ends).toEqual(['["1",{"k":"2"}]']);
  });
});

test.each([
  ["OBJECT IDLETIME k", "OBJECT IDLETIME"],
  ["CONFIG SET maxmemory 1", "CONFIG SET"],
  ["CLIENT ID", "CLIENT ID"],
  ["INFO stats", "INFO"],
  ["FCALL f 0", "FCALL"],
  ["XPENDING x g - + 10", "XPENDING with a range"],
  ["XAUTOCLAIM x g c 1000 0", "XAUTOCLAIM with an idle time"],
  ["XINFO STREAM x FULL", "XINFO STREAM FULL"],
])("%s is refused, also in MULTI and in a script that catches errors", { tags: "slow" }, async (line, name) => {
  for (const lines of [[line], ["MULTI", line, "EXEC"], [`EVAL 'pcall(redis.call, unpack(ARGV))' 0 ${line}`]])
    expect((await outcomeOf(systemOf(cache, [lines]))).message).toContain(`\`${name}\` is not supported`);
});
