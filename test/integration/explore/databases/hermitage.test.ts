/**
 * The ten anomalies of Martin Kleppmann's Hermitage (https://github.com/ept/hermitage), at PostgreSQL's three isolation
 * levels. Only the transactions are given: the search must find each anomaly exactly where that table allows it.
 */
// @module-tag slow
import { describe, expect, it } from "vitest";
import { outcomesOf } from "./scripts.ts";
import { startPostgres } from "./servers.ts";

const db = await startPostgres(
  "create table item (id int primary key, value int); insert into item values (1, 10), (2, 20)",
);

const read = (id) => `select value from item where id = ${id}`;
const write = (id, value) => `update item set value = ${value} where id = ${id}`;
const countThirties = "select count(*)::int from item where value = 30";
const insertThirty = (id) => `insert into item values (${id}, 30)`;
const saw = (expected) => (outcome) =>
  Object.entries(expected).every(([name, values]) => `${outcome[name]}` === `${values}`);

const levels = ["read committed", "repeatable read", "serializable"];
const [committed, repeatable, serializable] = levels;

describe.each([
  [
    "G0",
    committed,
    [
      [write(1, 1), write(2, 1)],
      [write(1, 2), write(2, 2)],
    ],
    ({ db }) => db.item[0].value !== db.item[1].value,
  ],
  ["G1a", committed, [[write(1, 11), "rollback"], [read(1)]], saw({ b: [11] })],
  ["G1b", committed, [[write(1, 11), write(1, 12)], [read(1)]], saw({ b: [11] })],
  [
    "G1c",
    committed,
    [
      [write(1, 11), read(2)],
      [write(2, 22), read(1)],
    ],
    saw({ a: [22], b: [11] }),
  ],
  [
    "OTV",
    committed,
    [
      [write(1, "value + 1"), write(2, "value + 1")],
      [write(1, "value + 1"), write(2, "value + 1")],
      [read(1), read(2)],
    ],
    ({ c }) => c[1] - 20 < c[0] - 10,
  ],
  ["PMP", repeatable, [[countThirties, countThirties], [insertThirty(3)]], saw({ a: [0, 1] })],
  [
    "P4",
    repeatable,
    [
      [read(1), write(1, 11)],
      [read(1), write(1, 11)],
    ],
    saw({ a: [10], b: [10] }),
  ],
  [
    "G-single",
    repeatable,
    [
      [read(1), read(2)],
      [write(1, 12), write(2, 18)],
    ],
    saw({ a: [10, 18] }),
  ],
  [
    "G2-item",
    serializable,
    [
      [read(1), write(2, 21)],
      [read(2), write(1, 11)],
    ],
    saw({ a: [10], b: [20] }),
  ],
  [
    "G2",
    serializable,
    [
      [countThirties, insertThirty(3)],
      [countThirties, insertThirty(4)],
    ],
    saw({ a: [0], b: [0] }),
  ],
])("%s is prevented from %s upwards", (_name, weakest, transactions, isAnomaly) => {
  for (const level of levels)
    it(level, async () => {
      const outcomes = await outcomesOf(
        db,
        transactions.map((lines) => [`begin isolation level ${level}`, ...lines, "commit"]),
      );
      expect(outcomes.some(isAnomaly)).toBe(levels.indexOf(level) < levels.indexOf(weakest));
    });
});
