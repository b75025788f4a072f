/** What `explain` says about the private PostgreSQL and Redis servers of `explore`. */
import type { Term } from "../../output/report/index.ts";

export const databaseTerms: Readonly<Record<string, Term>> = {
  "supported SQL": {
    aliases: ["postgresql", "sql", "database-support"],
    title: "How `explore` makes PostgreSQL repeatable",
    explanation: [
      "A search runs the same statements many times, and they must give the same results each time. So Lockstep makes the clock, random values and arbitrary orders of its private server repeatable, and refuses what it cannot make so.",
      "",
      "Savepoints, advisory locks, cursors, `LISTEN` and DDL work.",
      "",
      "These follow the virtual clock, also in defaults, views and functions:",
      "",
      "* `now()`, `CURRENT_TIMESTAMP`, `CURRENT_DATE`, `clock_timestamp()` and their relatives, also in dynamic SQL;",
      "* `'now'`, `'today'`, `'tomorrow'` and `'yesterday'`, wherever a literal, a parameter or other text becomes a time;",
      "* `statement_timeout` and `lock_timeout`. A statement takes no virtual time, so they can end only a wait for a lock.",
      "",
      "`random()`, `gen_random_uuid()`, `uuidv7()`, `uuid_generate_v1()`, `uuid_generate_v4()` and `gen_random_bytes()` follow a fixed sequence.",
      "",
      "See also `lockstep explain refused SQL`, `lockstep explain PostgreSQL settings`, `lockstep explain SQL of libraries` and `lockstep explain supported Redis commands`.",
    ].join("\n"),
  },
  "PostgreSQL settings": {
    title: "The settings of the private PostgreSQL server of `explore`",
    explanation: [
      "`statement_timeout` and `lock_timeout` take the same values and give the same errors as on a plain server of that version. They can come from `SET`, `set_config`, a connection's parameters, a function's `SET` clause, or `ALTER ROLE` and `ALTER DATABASE` in `setup`. Read them with `SHOW`, `current_setting` or `pg_settings`.",
      "",
      "The private server runs in UTC, with small buffers and `wal_level = minimal`. It has no `fsync`, autovacuum, JIT, parallel queries or `track_counts`, and its `plan_cache_mode` is `force_custom_plan`. `SHOW` gives those values.",
      "",
      "A client that connects as another user gets that role and its settings. Its `session_user` is still `postgres`, as after `SET ROLE`.",
    ].join("\n"),
  },
  "SQL of libraries": {
    title: "What the private PostgreSQL server of `explore` says about itself",
    explanation: [
      "Job queues and migration tools ask the server about itself. They get the answers below, with which pg-boss and graphile-worker run with their default options.",
      "",
      "* Transaction ids from `pg_current_xact_id()`, `pg_current_snapshot()` and their `txid_` forms are repeatable. A transaction gets the next id when it first writes, locks a row or calls `pg_current_xact_id()`. The ids are unrelated to the column `xmin`.",
      "* Statistics of tables and indexes, such as `pg_stat_user_tables`, have 0 for every count. The planner has no statistics either.",
      "* `pg_locks` and `pg_stat_activity` show the clients' locks, and their sessions that are not idle. Every time in them is `now()`, and every transaction id is null. A statement may compare their `pid` with `pg_backend_pid()`.",
      "* The `processId` of a notification is 1 if the receiving connection has sent it, and otherwise 2. Every connection has 1 as its own id. So a listener cannot recognize a notification that its node has sent on another connection.",
      "* Lists of tables do not show Lockstep's own tables, which are in `information_schema`. Its functions and sequences are in the schema `lockstep`, and the names of its triggers start with `lockstep_`.",
      "* Rows without `ORDER BY` come in one repeatable order. It is the order of a server that never reuses the space of dead rows, and that plans each statement for its parameters. The search does not find a bug that needs another order.",
    ].join("\n"),
  },
  "supported Redis commands": {
    aliases: ["redis"],
    title: "How `explore` makes Redis repeatable",
    explanation: [
      "Time, random values and order are repeatable, also inside `MULTI` and Lua scripts.",
      "",
      "* Time follows the virtual clock. That covers the expiry of keys and hash fields, `TIME`, `XADD *`, and the timeouts of blocking commands. A key with `PX 100` is gone after exactly 100 ms, which also fails a `WATCH` on it.",
      "* During `setup`, the server's clock stands still at the store's option `now`. So a key with `EX 60` has 60 seconds left at the start of each search. If `setup` derives an `EXPIREAT` from the real clock, pass `now: new Date()`.",
      "* Random values follow a fixed sequence in `SPOP`, `SRANDMEMBER`, `HRANDFIELD`, `ZRANDMEMBER`, `RANDOMKEY` and `math.random`.",
      "* Replies in hash order are sorted, such as those of `SMEMBERS` and `KEYS`. The search does not find a bug that needs another order.",
      "* `INFO` gives only constant lines, such as the version.",
      "* A failing `redis.call` always names line 1 of the script in its error.",
      "",
      "See also `lockstep explain refused Redis commands` and `lockstep explain Redis scans`.",
    ].join("\n"),
  },
  "Redis scans": {
    aliases: ["scans", "scan"],
    title: "How the private Redis server of `explore` divides a scan into pages",
    explanation: [
      "`SCAN`, `SSCAN`, `HSCAN` and `ZSCAN` return pages of `COUNT` items, 10 by default. `MATCH` and `TYPE` filter each page afterwards, so a page can be empty although its cursor is not 0. A scan returns every item that exists from its start to its end, whatever else is added or deleted.",
      "",
      "* To test a loop over pages, put more than `COUNT` items in `setup`.",
      '* A small set or hash has pages too. A real server returns it whole only while it is compactly encoded, and one value of 65 bytes can end that. To read all of it at once, use `SMEMBERS`, `HGETALL` or `ZRANGE`. If you know that one page is always enough, write `redis({ scans: "whole" })`.',
      "* No item is returned twice. A real server may do that when its table shrinks, and the search does not find a bug that needs it.",
    ].join("\n"),
  },
};
