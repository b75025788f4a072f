/**
 * The commands that `redis-replies.test.ts` compares with a plain server. A case is one command, after any that prepare it.
 * Relative times are long, so that the real clock changes no leading digit, and a random choice has only one candidate.
 */

const range = (length: number, itemOf: (at: number) => string) =>
  Array.from({ length }, (_, at) => itemOf(at)).join(" ");

/** The data before each case. */
export const setup = `SET k v
  SET timed v PXAT 9000000000500
  HSET h f 1 a 2
  HSET h1 f 1
  SADD s b a c
  SADD s1 a
  SADD numbers 10 9 -1
  ZADD z 1.5 m 2 a inf top
  ZADD z1 1.1 m
  RPUSH l 1 2 3
  MSET name:1 ann name:3 cy
  XADD x 5-1 f v
  XADD x 6-1 f w
  XGROUP CREATE x g 0
  XREADGROUP GROUP g c COUNT 1 STREAMS x >
  SELECT 1
  SET only v
  SELECT 0`;

const [seconds, ms, atSeconds, atMs] = ["1000000", "1000000000", "9000000000", "9000000000100"];
const expiries = Object.entries({ EXPIRE: seconds, PEXPIRE: ms, EXPIREAT: atSeconds, PEXPIREAT: atMs });
const units = [`EX ${seconds}`, `PX ${ms}`, `EXAT ${atSeconds}`, `PXAT ${atMs}`, "EXAT 5"];
const readers = ["TTL", "PTTL", "EXPIRETIME", "PEXPIRETIME"];
const scriptHash = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";

/** The test also changes, removes and adds single words of these. */
export const cases = [
  ...expiries.flatMap(([name, time]) => [
    `${name} k ${time}`,
    `${name} timed ${time} LT`,
    `${name} k ${time} NX XX`,
    `H${name} h ${time} NX FIELDS 2 missing f`,
  ]),
  ...units.flatMap((unit) => [
    `SET k w ${unit}`,
    `GETEX k ${unit}`,
    `HGETEX h ${unit} FIELDS 3 missing f EX`,
    `HSETEX h ${unit} FIELDS 1 EX 5`,
    `MSETEX 2 k w EX 5 ${unit}`,
  ]),
  ...readers.flatMap((name) => [
    `${name} timed`,
    `HPEXPIREAT h ${atMs} FIELDS 1 f; H${name} h FIELDS 3 missing f a`,
    `H${name} h FIELDS 1 f`,
  ]),
  `SET k w NX PX ${ms}`,
  `SET k EX XX GET PXAT ${atMs}`,
  `SET k w EX x EX ${seconds}`,
  `SET k w EX ${seconds} PX ${ms}`,
  `SET k w IFEQ v EX ${seconds}`,
  "SET timed w KEEPTTL",
  `SETEX k ${seconds} w`,
  `PSETEX k ${ms} w`,
  "GETEX timed PERSIST",
  "HGETEX h FIELDS 2 missing f",
  `HGETEX h FIELDS 1 f EX ${seconds}`,
  `HSETEX h FIELDS 1 f 5 EX ${seconds}`,
  `HSETEX h EX ${seconds} EX ${seconds} FIELDS 1 f 5`,
  `HEXPIRE h ${seconds} FIELDS 1 f NX`,
  `MSETEX EX ${seconds} 1 k w`,
  "TIME",

  "XADD x * f *",
  "XADD x NOMKSTREAM MAXLEN ~ 5 LIMIT 10 * f v",
  "XADD x MINID = 6 * f v",
  "XADD x 9000000000000-1 f v; XADD x * f v",
  "XCLAIM x g d 0 5-1 6-1",
  "XDEL x 5-1; XCLAIM x g d 0 5-1 JUSTID",
  "XAUTOCLAIM x g d 0 0 COUNT 5",
  "XDEL x 5-1; XAUTOCLAIM x g d 0 0",
  "XPENDING x g",
  "XINFO STREAM x",

  "KEYS name:*",
  "SMEMBERS s",
  "SMEMBERS numbers",
  "SINTER s s1",
  "SUNION s numbers",
  "SDIFF s s1",
  ...["HGETALL", "HKEYS", "HVALS"].flatMap((name) => [`${name} h`, `HPEXPIREAT h ${atMs} FIELDS 1 f; ${name} h`]),
  "PUBSUB CHANNELS *",
  "PUBSUB SHARDCHANNELS *",
  "SORT numbers DESC LIMIT 0 2",
  "SORT l GET name:* GET #",
  "SORT l BY name:* ALPHA GET name:* STORE sorted",
  "SORT_RO l GET name:*",
  "SCAN 0 MATCH name:* COUNT 3",
  "SCAN 0 TYPE set",
  "SSCAN s 0 MATCH [ab] COUNT 1",
  "SSCAN numbers 0",
  "HSCAN h 0 MATCH f COUNT 1",
  "HSCAN h 0 NOVALUES COUNT 1",
  `HPEXPIREAT h ${atMs} FIELDS 1 f; HSCAN h 0`,
  "ZSCAN z 0 COUNT 1",
  "ZSCAN z 0 NOSCORES MATCH m",

  "SELECT 1; RANDOMKEY",
  "SELECT 2; RANDOMKEY",
  "SPOP s1",
  "SPOP s1 2",
  "SRANDMEMBER s1",
  "SRANDMEMBER s1 -2",
  "HRANDFIELD h1",
  "HRANDFIELD h1 -2 WITHVALUES",
  "ZRANDMEMBER z1",
  "ZRANDMEMBER z1 2 WITHSCORES",

  "BLPOP none l 0.01",
  "BRPOP l 0.01",
  "BRPOPLPUSH l other 0.01",
  "BLMOVE l other LEFT RIGHT 0.01",
  "BLMPOP 0.01 1 l LEFT COUNT 2",
  "BZPOPMIN z 0.01",
  "BZPOPMAX z 0.01",
  "BZMPOP 0.01 1 z MIN",
  "XREAD BLOCK 10 STREAMS x 5-1",
  "XREAD BLOCK 10 STREAMS x $",
  "XREADGROUP GROUP g c BLOCK 10 STREAMS x >",
  "XDEL x 5-1; XREADGROUP GROUP g c STREAMS x 0",

  "EVAL 'return {KEYS, ARGV}' 1 k a",
  `EVAL_RO 'return redis.call("EXPIRETIME", KEYS[1])' 1 timed`,
  `SCRIPT LOAD 'return 1'; EVALSHA ${scriptHash} 0`,
  `SCRIPT LOAD 'return 1'; EVALSHA_RO ${scriptHash} 0`,
  "SCRIPT LOAD 'return 1'",
  `SCRIPT LOAD 'return 1'; SCRIPT EXISTS ${scriptHash} other`,
  "SCRIPT FLUSH SYNC",
  ...["", "P", "S"].flatMap((kind) => [`${kind}SUBSCRIBE c d`, `${kind}SUBSCRIBE c; ${kind}UNSUBSCRIBE c d`]),
];

/** More than Lua's `unpack` can return. */
const many = range(9000, (at) => `m${at}`);
/** More than a plain server encodes compactly. */
const [members, pairs] = [range(600, (at) => `m${at}`), range(600, (at) => `${at} m${at}`)];

/** These are compared only as they are. */
export const largeCases = [
  ...["SUNION", "SINTER", "SDIFF"].map((name) => `${name} s ${many}`),
  `XADD x * ${many}`,
  `XCLAIM x g d 0 ${range(9000, (at) => `${at}-1`)}`,
  `SORT_RO l ${range(4500, () => "GET name:*")}`,
  `HEXPIRE h ${seconds} FIELDS 9001 ${many} f`,
  `HTTL h FIELDS 9001 ${many} f`,
  `HGETEX h EXAT 5 FIELDS 9001 ${many} f`,
  `HSETEX h EX ${seconds} FIELDS 4500 ${many}`,
  `MSETEX 4500 ${many} EXAT 5`,
  `BLPOP ${many} l 0.01`,
  `EVAL 'return #ARGV' 0 ${many}`,
  `EVAL 'return redis.call("SUNION", unpack(ARGV, 1, 7997))' 0 s1 ${many}`,
  `SCRIPT EXISTS ${many}`,
  `MSET ${range(100, (at) => `m${at} v`)}; SCAN 0`,
  `MSET ${range(100, (at) => `m${at} v`)}; SCAN 0 MATCH m1* TYPE string COUNT 7`,
  ...["SSCAN big 0 COUNT 100", "SMEMBERS big", "SPOP big 600", "SRANDMEMBER big 600"].map(
    (line) => `SADD big ${members}; ${line}`,
  ),
  ...["HSCAN big 0 MATCH 1* COUNT 100", "HGETALL big", "HVALS big", "HRANDFIELD big 600 WITHVALUES"].map(
    (line) => `HSET big ${pairs}; ${line}`,
  ),
  ...["ZSCAN big 0 COUNT 100", "ZRANDMEMBER big 600 WITHSCORES"].map((line) => `ZADD big ${pairs}; ${line}`),
];
