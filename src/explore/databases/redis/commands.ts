/** Which commands the search can control. Any other command that the server knows is refused. */
import type { Words } from "./resp.ts";

const names = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/).map((name) => name.replace("|", " ")));

export const databaseCount = 16;

/** Their results depend only on the data and the sessions. */
const plain = names(`APPEND BITCOUNT BITFIELD BITFIELD_RO BITOP BITPOS COPY DBSIZE DECR DECRBY DEL DELEX DELIFEQ DIGEST
  DISCARD ECHO EXEC EXISTS FLUSHALL FLUSHDB GEOADD GEODIST GEOHASH GEOPOS GEORADIUS GEORADIUS_RO GEORADIUSBYMEMBER
  GEORADIUSBYMEMBER_RO GEOSEARCH GEOSEARCHSTORE GET GETBIT GETDEL GETRANGE GETSET HDEL HEXISTS HGET HGETDEL HINCRBY
  HINCRBYFLOAT HLEN HMGET HMSET HPERSIST HSET HSETNX HSTRLEN INCR INCRBY INCRBYFLOAT LCS LINDEX LINSERT LLEN LMOVE
  LMPOP LPOP LPOS LPUSH LPUSHX LRANGE LREM LSET LTRIM MGET MOVE MSET MSETNX MULTI PERSIST PFADD PFCOUNT PFMERGE PING PUBLISH
  PUBSUB|NUMPAT PUBSUB|NUMSUB PUBSUB|SHARDNUMSUB READONLY READWRITE RENAME RENAMENX RPOP RPOPLPUSH RPUSH RPUSHX SADD SCARD
  SDIFFSTORE SELECT SETBIT SETNX SETRANGE SINTERCARD SINTERSTORE SISMEMBER SMISMEMBER SMOVE SPUBLISH SREM STRLEN SUBSTR
  SUNIONSTORE TOUCH TYPE UNLINK UNWATCH WATCH XACK XACKDEL XDEL XDELEX XGROUP|CREATE XGROUP|CREATECONSUMER XGROUP|DELCONSUMER
  XGROUP|DESTROY XGROUP|SETID XINFO|GROUPS XLEN XRANGE XREVRANGE XSETID XTRIM ZADD ZCARD ZCOUNT ZDIFF
  ZDIFFSTORE ZINCRBY ZINTER ZINTERCARD ZINTERSTORE ZLEXCOUNT ZMPOP ZMSCORE ZPOPMAX ZPOPMIN ZRANGE ZRANGEBYLEX ZRANGEBYSCORE
  ZRANGESTORE ZRANK ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK ZREMRANGEBYSCORE ZREVRANGE ZREVRANGEBYLEX ZREVRANGEBYSCORE ZREVRANK
  ZSCORE ZUNION ZUNIONSTORE`);

/** The Lua prelude has a handler for each of these. */
const handled = names(`EXPIRE EXPIREAT EXPIRETIME GETEX HRANDFIELD KEYS MSETEX PEXPIRE PEXPIREAT PEXPIRETIME PSETEX PTTL
  PUBSUB|CHANNELS PUBSUB|SHARDCHANNELS RANDOMKEY SCAN SDIFF SET SETEX SINTER SMEMBERS SORT SORT_RO SPOP SRANDMEMBER SSCAN
  SUNION TIME TTL XADD XAUTOCLAIM XCLAIM ZRANDMEMBER ZSCAN
  HEXPIRE HEXPIREAT HEXPIRETIME HGETEX HPEXPIRE HPEXPIREAT HPEXPIRETIME HPTTL HSETEX HTTL HGETALL HKEYS HSCAN HVALS`);

const scripting = names("EVAL EVAL_RO EVALSHA EVALSHA_RO SCRIPT|EXISTS SCRIPT|FLUSH SCRIPT|LOAD");
const blocking = names("BLMOVE BLMPOP BLPOP BRPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN XREAD XREADGROUP");
export const subscribing = names("PSUBSCRIBE PUNSUBSCRIBE SSUBSCRIBE SUBSCRIBE SUNSUBSCRIBE UNSUBSCRIBE");
const containers = names("CLIENT CONFIG FUNCTION MEMORY OBJECT PUBSUB SCRIPT XGROUP XINFO");

/** They are plain unless they have more than three words. The prelude must then check them. */
const checkedIfLong = names("XINFO|STREAM XPENDING");

/** The commands that may not reach the server as the client has sent them. */
export const translated = new Set([...handled, ...checkedIfLong, ...scripting, ...blocking, ...subscribing]);

export const isAllowed = (name: string): boolean => plain.has(name) || translated.has(name);

/** Such as `GET` or `SCRIPT LOAD`. */
export function nameOf([first = "", second]: Words): string {
  const name = first.toUpperCase();
  return containers.has(name) && second !== undefined ? `${name} ${second.toUpperCase()}` : name;
}

/** Whether a command must run through the Lua prelude, which translates or refuses it. */
export function needsPrelude(words: Words): boolean {
  const name = nameOf(words);
  if (name === "SET" || checkedIfLong.has(name)) return words.length > 3;
  if (name === "XREADGROUP") return streamOptionAt(words, "CLAIM") !== undefined;
  return handled.has(name);
}

/** The position of the value of an option of XREAD or XREADGROUP. */
function streamOptionAt(words: Words, option: string): number | undefined {
  let found: number | undefined;
  for (let at = 1; at < words.length - 1; at++) {
    const word = words[at]!.toUpperCase();
    if (word === "STREAMS") break;
    if (word === "GROUP") at += 2;
    if (word === option) found = at + 1;
  }
  return found;
}

/** `endless` is the command without its timeout. Undefined if it cannot block, which includes a malformed timeout. */
export function timeoutOf(words: Words): { readonly endless: Words; readonly ms: number } | undefined {
  const name = nameOf(words);
  if (!blocking.has(name)) return undefined;
  const isStream = name.startsWith("X");
  const at = isStream ? streamOptionAt(words, "BLOCK") : name.endsWith("MPOP") ? 1 : words.length - 1;
  if (at === undefined || !(isStream ? /^(?:0|[1-9]\d*)$/ : /^(?!0[bo])\S+$/i).test(words[at] ?? "")) return undefined;
  const ms = Math.ceil(Number((Number(words[at]) * (isStream ? 1 : 1000)).toPrecision(15)));
  // Servers differ in how long a timeout may be.
  if (ms > Number.MAX_SAFE_INTEGER) return { endless: words, ms: Number.POSITIVE_INFINITY };
  return ms >= 0 ? { endless: words.with(at, "0"), ms: ms || Number.POSITIVE_INFINITY } : undefined;
}

const reasons: readonly (readonly [RegExp, string])[] = [
  [/^X(?:AUTO)?CLAIM/, "idle times follow the server's real clock; use a minimum idle time of 0"],
  [
    /^X(?:PENDING|INFO|READGROUP)|IDLETIME/,
    "idle times follow the server's real clock; leave it out of the explored code",
  ],
  [/^(?:FCALL|FUNCTION)/, "functions see the server's real clock; use EVAL"],
  [/^SORT/, "the order of a set is arbitrary; sort a list or a sorted set"],
];

export function refusalOf(what: string): string {
  const reason = reasons.find(([pattern]) => pattern.test(what))?.[1];
  return `\`${what}\` is not supported: ${reason ?? "the search cannot control its result or effect; leave it out of the explored code"}`;
}
