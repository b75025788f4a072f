/** Reads, saves, restores and expires the keys of all databases. */
import { digest } from "../core/bytes.ts";
import type { Entry } from "../core/server.ts";
import type { Client } from "./client.ts";
import { databaseCount } from "./commands.ts";
import { expiryOffset } from "./prelude.ts";
import { pairsOf, textsOf, type Value, type Words } from "./resp.ts";
import { readable } from "./trace-text.ts";

/** A command that runs Lua code for each key, and returns the `rows` that it adds. No field of a listpack expires. */
const forEachKey = (code: string): Words => [
  "EVAL",
  `local call, rows = redis.call, {}
  for database = 0, ${databaseCount - 1} do
    call('SELECT', database)
    local keys = call('KEYS', '*')
    table.sort(keys)
    for _, key in ipairs(keys) do
      local kind, expiry, fieldExpiries = call('TYPE', key).ok, call('PEXPIRETIME', key), {}
      local encoding = kind == 'hash' and call('OBJECT', 'ENCODING', key)
      local fields = encoding and encoding ~= 'listpack' and call('HKEYS', key) or {}
      table.sort(fields)
      for _, field in ipairs(fields) do
        local at = call('HPEXPIRETIME', key, 'FIELDS', 1, field)[1]
        if at > 0 then fieldExpiries[#fieldExpiries + 1] = {field, at} end
      end
      ${code}
    end
  end
  return rows`,
  "0",
];

const expire = forEachKey(`
  local now = tonumber(ARGV[1])
  if expiry > 0 and expiry <= now then call('DEL', key) end
  for _, pair in ipairs(fieldExpiries) do if pair[2] <= now then call('HDEL', key, pair[1]) end end`);
const save = forEachKey("rows[#rows + 1] = {database, key, expiry, call('DUMP', key), fieldExpiries}");

/** A stream also has a layout, which decides what `MAXLEN ~` removes, and groups, which are read without their real times. */
const read = forEachKey(`
  local hidden = {encoding}
  local how = ({string = {'GET'}, hash = {'HGETALL'}, set = {'SMEMBERS'}, list = {'LRANGE', 0, -1},
    zset = {'ZRANGE', 0, -1, 'WITHSCORES'}, stream = {'XRANGE', '-', '+'}})[kind]
  local value = call(how[1], key, unpack(how, 2))
  if kind == 'set' then table.sort(value) end
  if encoding == 'hashtable' then
    for i, field in ipairs(fields) do value[2 * i - 1], value[2 * i] = field, call('HGET', key, field) end
  end
  if kind == 'stream' then
    local copy = 'lockstep:' .. redis.sha1hex(key)
    call('COPY', key, copy)
    for i, group in ipairs(call('XINFO', 'GROUPS', key)) do
      local pending, consumers = call('XPENDING', key, group[2], '-', '+', 1e9), call('XINFO', 'CONSUMERS', key, group[2])
      for _, entry in ipairs(pending) do entry[3] = 0 end
      for j, consumer in ipairs(consumers) do consumers[j] = consumer[2] end
      hidden[i] = {group, pending, consumers}
      call('XGROUP', 'DESTROY', copy, group[2])
    end
    hidden[#hidden + 1] = redis.sha1hex(call('DUMP', copy))
    call('DEL', copy)
  end
  rows[#rows + 1] = {database, key, expiry, kind, value, fieldExpiries, hidden}`);

export const expireKeys = (admin: Client, now: number): Promise<unknown> =>
  admin.ask([...expire, String(now + expiryOffset)]);

export const saveKeys = async (admin: Client): Promise<readonly Value[]> => (await admin.ask(save)).items!;

/** Expiry times move by `shift`. */
export async function restoreKeys(admin: Client, saved: readonly Value[], shift: number): Promise<void> {
  const moved = (expiry = "") => (expiry === "-1" ? "0" : String(BigInt(expiry) + BigInt(Math.floor(shift))));
  const commands = saved.flatMap((row) => {
    const [database, key, expiry, dump] = textsOf(row);
    const fieldExpiries = row.items![4]!.items!.map(textsOf);
    return [
      ["SELECT", database!],
      ["RESTORE", key!, moved(expiry), dump!, "ABSTTL"],
      ...fieldExpiries.map(([field, at]) => ["HPEXPIREAT", key!, moved(at), "FIELDS", "1", field!]),
    ];
  });
  await admin.askAll([["FLUSHALL", "SYNC"], ...commands]);
}

function viewOf(kind: string, value: Value): unknown {
  if (kind === "string") return readable(value.text!);
  if (kind === "stream")
    return value.items!.map(({ items }) => ({ id: items![0]!.text, fields: viewOf("hash", items![1]!) }));
  const texts = textsOf(value).map(readable);
  if (kind === "list" || kind === "set") return texts;
  const isNumber = (text: string) => kind === "zset" && !text.endsWith("inf");
  return Object.fromEntries(pairsOf(texts).map(([name, text]) => [name, isNumber(text) ? Number(text) : text]));
}

/** A hash whose fields expire has one entry for each period, from the last to the first. */
function entriesOf(row: Value): Entry[] {
  const [database, key, expiry, kind] = textsOf(row);
  const name = (database === "0" ? "" : `db${database}/`) + readable(key!);
  const view = viewOf(kind!, row.items![4]!);
  const end = expiry === "-1" ? Number.POSITIVE_INFINITY : Number(expiry);
  const entry = (data: unknown, until: number) => ({
    name,
    json: JSON.stringify(data),
    ...(Number.isFinite(until) && { expiresAt: until - expiryOffset }),
  });
  const ends = new Map(row.items![5]!.items!.map(textsOf).map(([field, at]) => [readable(field!), Number(at)]));
  if (ends.size === 0) return [entry(view, end)];
  const fields = Object.entries(view as object);
  const endOf = ([field]: [string, unknown]) => Math.min(end, ends.get(field) ?? end);
  return [...new Set(fields.map(endOf))]
    .sort((one, other) => other - one)
    .map((until) => entry(Object.fromEntries(fields.filter((field) => endOf(field) >= until)), until));
}

/** `key` covers all that an allowed command can read. */
export async function readKeys(admin: Client): Promise<{ readonly key: string; readonly entries: readonly Entry[] }> {
  const rows = await admin.ask(read);
  return { key: digest(rows.bytes), entries: rows.items!.flatMap(entriesOf) };
}
