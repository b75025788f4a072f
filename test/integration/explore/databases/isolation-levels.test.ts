/** Records histories from a real PostgreSQL at each of its levels, and checks them with `history --isolation`. */
import { afterAll, describe, expect, it } from "vitest";
import { Backend } from "../../../../src/explore/databases/postgres/backend.ts";
import { Cluster } from "../../../../src/explore/databases/postgres/cluster.ts";
import { runHistory } from "../../../unit/traces/histories/history-command.ts";
import { jsonLines, randomIntegers, transactionSource } from "../../traces/histories/random-transactions.js";

const { server } = await Cluster.of({ bin: process.env.LOCKSTEP_SERVERS, env: process.env, now: 0 });
const sessions = await Promise.all(Array.from({ length: 5 }, () => Backend.open(server, "postgres")));
afterAll(async () => {
  for (const session of sessions) session.close();
  await server.stop();
});

const serializationFailure = "40001";
const lockNotAvailable = "55P03";

/** Yields after each statement. A write aborts instead of waiting for a lock, so the seed determines the history. */
async function* transact(process: number, value, level: string, events) {
  const query = (sql: string) => sessions[process].query(sql);
  events.push({ process, type: "invoke", f: "txn", value });
  try {
    yield await query(`begin isolation level ${level}`);
    const result = [];
    for (const [mode, key, item] of value) {
      const [[text]] = await query(
        `select items from data where key = ${key} ${mode === "r" ? "" : "for update nowait"}`,
      );
      if (mode !== "r")
        await query(`update data set items = ${mode === "w" ? "" : "items ||"} '${item}' where key = ${key}`);
      result.push([mode, key, mode === "r" ? JSON.parse(text) : item]);
      yield;
    }
    yield await query("commit");
    events.push({ process, type: "ok", f: "txn", value: result });
  } catch (error) {
    if (error.code !== serializationFailure && error.code !== lockNotAvailable) throw error;
    await query("rollback");
    events.push({ process, type: "fail", f: "txn", value });
  }
}

async function record(kind: string, level: string): Promise<string> {
  await sessions[0].query(`drop table if exists data; create table data (key int primary key, items jsonb);
    insert into data select generate_series(0, 200), '${kind === "lists" ? "[]" : "null"}'`);
  const random = randomIntegers(1);
  const source = transactionSource(random, { kind, keys: 6 });
  // A lost update needs a read before the write, which is otherwise rare.
  const draw = () => {
    const value = source();
    return random(2) ? [["r", value.at(-1)[1], null], ...value] : value;
  };
  const events = [];
  const running = new Map();
  for (let left = 500; left > 0 || running.size > 0; ) {
    const client = random(sessions.length);
    if (!running.has(client) && left-- > 0) running.set(client, transact(client, draw(), level, events));
    if ((await running.get(client)?.next())?.done) running.delete(client);
  }
  return jsonLines(events);
}

describe.each(["lists", "registers"])("%s", { tags: "slow" }, (kind) => {
  it.each([
    ["read committed", ["holds", "lost update", "lost update"]],
    ["repeatable read", ["holds", "holds", "G2"]],
    ["serializable", ["holds", "holds", "holds"]],
  ])("at %s", async (level, expected) => {
    const history = await record(kind, level);
    const found = [];
    for (const isolation of ["read-committed", "snapshot-isolation", "serializable"]) {
      const [result] = JSON.parse((await runHistory(history, ["--isolation", isolation, "--json"])).output).results;
      found.push(result.partitions[0].anomaly?.name ?? result.verdict);
    }
    expect(found).toEqual(expected);
  });
});
