/** Every command that `explore` translates must have the reply and the effect that it has on a plain server. */
import { afterAll, describe, expect, test } from "vitest";
import { stopServers } from "../../../../src/explore/databases/core/private-server.ts";
import { Client } from "../../../../src/explore/databases/redis/client.ts";
import { nameOf, subscribing, translated } from "../../../../src/explore/databases/redis/commands.ts";
import { launch } from "../../../../src/explore/databases/redis/launch.ts";
import { createRedisMachine } from "../../../../src/explore/databases/redis/machine.ts";
import { encode, pairsOf, valuesIn, type Words, wordsOfLine } from "../../../../src/explore/databases/redis/resp.ts";
import { slowIf } from "../../../tiers.ts";
import { cases, largeCases, setup } from "./redis-cases.ts";

const now = Date.now();
const options = { bin: process.env.LOCKSTEP_SERVERS, env: process.env, now, overlap: "none" } as const;
const [machine, plain] = [await createRedisMachine(options), await launch(options)];
afterAll(stopServers);

await machine.runScript(setup);
await machine.snapshot();
await machine.begin(now);
// The defaults, which `launch` has raised.
const limits = { "hash-max-listpack-entries": 512, "zset-max-listpack-entries": 128 };
await plain.admin.ask(["CONFIG", "SET", ...Object.entries(limits).flat().map(String)]);

const commandsOf = (text: string) => text.split(/;\s+|\n/).map((line) => wordsOfLine(line)!);
const setupCommands = commandsOf(setup);

/** A script that reads all keys, with the leading digits of their times to live. */
const readData = [
  "EVAL",
  `local rows, keys = {}, redis.call('KEYS', '*')
  local function life(ms) return string.format('%.2e', ms) end
  table.sort(keys)
  for i, key in ipairs(keys) do
    local kind = redis.call('TYPE', key).ok
    local how = ({string = {'GET'}, hash = {'HKEYS'}, set = {'SMEMBERS'}, list = {'LRANGE', 0, -1},
      zset = {'ZRANGE', 0, -1}, stream = {'XRANGE', '-', '+'}})[kind]
    local value = redis.call(how[1], key, unpack(how, 2))
    if kind == 'hash' or kind == 'set' then table.sort(value) end
    for j, field in ipairs(kind == 'hash' and value or {}) do
      value[j] = {field, redis.call('HGET', key, field), life(redis.pcall('HPTTL', key, 'FIELDS', 1, field)[1] or -1)}
    end
    rows[i] = {key, life(redis.call('PTTL', key)), value}
  end
  return rows`,
  "0",
];

/** The ways to send a command. */
const forms = {
  alone: (words: Words) => [words],
  "in MULTI": (words: Words) => [["MULTI"], words, ["EXEC"]],
  "in redis.pcall": (words: Words) => [["EVAL", "return redis.pcall(unpack(ARGV))", "0", ...words]],
  "in redis.call with RESP3": (words: Words) => [
    ["EVAL", "redis.setresp(3) return redis.call(unpack(ARGV))", "0", ...words],
  ],
};

/** Missing items, wrong types, and numbers that are invalid or extreme. `h1` is a hash, and `k` a string. */
const otherWords = ["none", "k", "h1", "0", "-1", "1.5", "9223372036854775807"];

function variantsOf(words: Words): Words[] {
  const first = nameOf(words).split(" ").length;
  const places = [...words.keys()].slice(first);
  // A cursor that no scan has returned has no defined meaning.
  const cursor = /SCAN$/.test(words[0]!) ? words.indexOf("0") : -1;
  const changed = places.flatMap((at) => (at === cursor ? ["none"] : otherWords).map((word) => words.with(at, word)));
  const shorter = places.flatMap((at) => [words.slice(0, at), words.toSpliced(at, 1)]);
  return [...changed, ...shorter, [...words, "none"], words.map((word) => word.toLowerCase())];
}

const unordered = /^(?:KEYS|S(?:MEMBERS|INTER|UNION|DIFF|POP)|H(?:GETALL|KEYS|VALS)|[SHZ]RAND\w+|[SHZ]?SCAN)$/;

/** Keeps every type and byte of a reply, except for an arbitrary order and the readings of the clock. */
function comparable(value, words: Words): unknown {
  const name = nameOf(words);
  const hasPairs = /^(?:HGETALL|[HZ]SCAN(?!.* NO[VS])|\w+ .* WITH)/i.test(words.join(" "));
  const visit = ({ type, bytes, text, items }) => {
    if (!items && name === "TIME") return bytes.replace(/^\$\d+\r\n\d+/, "digits");
    if (type === ":" && /TTL$/.test(name) && text > 0) return `:${Number(text).toPrecision(3)}`;
    if (!items) return /^\d{13}-/.test(text) && Math.abs(Number.parseInt(text, 10) - now) < 1e7 ? "a new id" : bytes;
    const parts = items.map(visit);
    if (!unordered.test(name)) return [type, ...parts];
    const isFlat = items.every((item) => !item.items) && items.length % 2 === 0;
    return [type, ...(hasPairs && isFlat ? pairsOf(parts) : parts).sort()];
  };
  return visit(value);
}

/** Runs a case, and follows the cursor of a scan to its end. */
async function outcomeOf(send, before: readonly Words[], words: Words, form) {
  await send(before);
  const replies = await send(form(words));
  const pageIn = (values) => (form === forms["in MULTI"] ? values.at(-1).items?.[0] : values.at(-1))?.items;
  const first = /SCAN$/.test(nameOf(words)) && pageIn(replies);
  while (first && first[0].text !== "0") {
    const [cursor, { items }] = pageIn(await send(form(words.with(nameOf(words) === "SCAN" ? 1 : 2, first[0].text))));
    first[0] = cursor;
    first[1].items.push(...items);
  }
  const data = await send([readData]);
  return {
    replies: replies.map((value) => comparable(value, words)),
    data: data.map((value) => comparable(value, readData)),
  };
}

/** A command that waits gets its timeout at once. Throws if `explore` refuses it. */
async function outcomesOf(protocol: string, before: readonly Words[], words: Words, form) {
  let waits = false;
  await machine.reset(false);
  const request = { session: 0, settings: `${protocol} 0`, now, seed: 0 };
  const explored = async (commands) => {
    let reply = await machine.apply({ ...request, kind: "send", bytes: commands.map(encode).join("") });
    waits ||= reply.isBlocked === true;
    if (reply.isBlocked) reply = await machine.apply({ ...request, kind: "resume", bytes: "" });
    return valuesIn(reply.bytes);
  };
  const actual = await outcomeOf(explored, before, words, form);

  await plain.admin.askAll([["FLUSHALL", "SYNC"], ["SCRIPT", "FLUSH"], ...setupCommands]);
  const client = await Client.open(plain.server, protocol);
  const direct = async (commands) => {
    let isAnswered = false;
    const replies = client.exchange(commands).finally(() => (isAnswered = true));
    while (waits && !isAnswered) await plain.admin.ask(["CLIENT", "UNBLOCK", client.id, "TIMEOUT"]);
    return replies;
  };
  return { actual, expected: await outcomeOf(direct, before, words, form).finally(() => client.close()) };
}

async function compare(protocol: string, form, lines: readonly string[], vary?: typeof variantsOf) {
  const differences: string[] = [];
  for (const commands of lines.map(commandsOf)) {
    const last = commands.pop()!;
    if (subscribing.has(nameOf(last)) && form !== forms.alone) continue;
    for (const words of vary?.(last) ?? [last]) {
      const outcomes = await outcomesOf(protocol, commands, words, form).catch((error) => {
        if (!vary || !/is not supported/.test(error.message)) throw error;
      });
      for (const part of outcomes ? ["replies", "data"] : []) {
        const [actual, expected] = [outcomes.actual, outcomes.expected].map((one) => JSON.stringify(one[part]));
        const at = Math.max(0, [...actual].findIndex((char, at) => char !== expected[at]) - 40);
        const shown = (text: string, from = at) => text.slice(from, from + 160);
        if (actual !== expected)
          differences.push(`${shown(words.join(" "), 0)} has the ${part} ${shown(actual)}, not ${shown(expected)}`);
      }
    }
  }
  expect(differences).toEqual([]);
}

test("every translated command has a case, which succeeds if the server knows the command", async () => {
  const covered = new Set<string>();
  for (const commands of cases.map(commandsOf)) {
    const last = commands.pop()!;
    const { expected } = await outcomesOf("2", commands, last, forms.alone);
    if (!/^-(?!ERR unknown command)/.test(`${expected.replies[0]}`)) covered.add(nameOf(last));
  }
  expect([...covered].sort()).toEqual([...translated].sort());
});

describe.each(["2", "3"])("in RESP%s", (protocol) => {
  for (const [name, form] of Object.entries(forms)) {
    test(`commands ${name}`, () => compare(protocol, form, cases));
    test(`large commands ${name}`, slowIf(name !== "alone"), () => compare(protocol, form, largeCases));
    test(`changed commands ${name}`, { tags: "slow" }, () => compare(protocol, form, cases, variantsOf));
  }
});
