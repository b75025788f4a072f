/** How often the states of a store reset and replay their server, and how they report a reply that differs. */
// @module-tag node
import { describe, expect, it } from "vitest";
import { nondeterminismText } from "../../../../src/explore/databases/core/reply-difference.ts";
import { ServerStates } from "../../../../src/explore/databases/core/server-states.ts";
import { int32, message } from "../../../../src/explore/databases/postgres/messages.ts";
import { bulk, encode } from "../../../../src/explore/databases/redis/resp.ts";
import { wireProtocols } from "../../../../src/explore/databases/wire-protocols.ts";

/** A server that holds a number, to which each request adds its bytes. */
async function counterServer() {
  const counts = { resets: 0, replayed: 0 };
  let value = 0;
  const machine = {
    async reset() {
      counts.resets++;
      value = 0;
    },
    async apply({ bytes }, expected) {
      if (expected) counts.replayed++;
      value += Number(bytes);
      return { bytes: String(value), summary: "" };
    },
    observe: async () => ({ key: String(value), sessions: [], entries: [] }),
  };
  const states = new ServerStates(machine, wireProtocols.redis);
  const ids = [(await states.initial(false)).id];
  /** Takes a step from the state with the value `from`. */
  async function add(from: number, amount: number) {
    const { state, reply } = await states.step(ids[from], { kind: "send", session: -1, bytes: String(amount) });
    expect(reply.bytes).toBe(String(from + amount));
    ids[from + amount] = state.id;
  }
  return { counts, add };
}

describe("replays", () => {
  it("are rare in a long run of idle polls", async () => {
    const { counts, add } = await counterServer();
    for (let value = 0; value < 20; value++) await add(value, 1);
    for (let poll = 0; poll < 1000; poll++) await add(20, 0);
    // A reset after every third poll would replay 6,660 requests.
    expect(counts).toEqual({ resets: 7, replayed: 120 });
  });

  it("stay short in a search that often jumps", async () => {
    const { counts, add } = await counterServer();
    for (let value = 0; value < 10; value++) {
      for (let poll = 0; poll < 30; poll++) await add(value, 0);
      await add(value, 1);
      for (let jump = 0; jump < 30; jump++) await add(value + 1, -1);
    }
    // If the histories kept all polls, each of the 300 jumps would replay over 150 requests on average.
    expect(counts).toEqual({ resets: 326, replayed: 6940 });
  });
});

const row = (...values: string[]) =>
  message("D", `\0${String.fromCharCode(values.length)}${values.map((one) => int32(one.length) + one).join("")}`);
const rows = (...values: string[]) =>
  values.map((one) => row("same", one)).join("") + message("C", `SELECT ${values.length}\0`);
const long = "x".repeat(400);
const check = "Check whether this request";

it.each([
  [
    "postgres",
    rows("1", "2", "3"),
    rows("1", "3", "2"),
    "the same rows in another order",
    "row 2 has column 2: 2",
    "row 2 has column 2: 3",
    "Add an ORDER BY",
  ],
  [
    "postgres",
    rows("1", "2"),
    rows("1", "3"),
    "another result",
    "row 2 has column 2: 2",
    "row 2 has column 2: 3",
    check,
  ],
  ["postgres", rows("1", "2"), rows("1"), "another result", "row 2 is 'same', 2", "the status is SELECT 1", check],
  [
    "postgres",
    rows("1"),
    message("E", "C22012\0Mno\0\0"),
    "another result",
    "the row is 'same', 1",
    "the error is 22012, no",
    check,
  ],
  ["postgres", rows("1"), { isBlocked: true }, "another result", "it ends", "it waits for another session", check],
  [
    "postgres",
    { usesRandom: true },
    { usesRandom: false },
    "another result",
    "the reply has usesRandom: true",
    "the reply has usesRandom: false",
    check,
  ],
  [
    "redis",
    encode(["a", "b", "c"]),
    encode(["a", "c", "b"]),
    "the same elements in another order",
    'element 2 is "b"',
    'element 2 is "c"',
    check,
  ],
  ["redis", encode(["a", "b"]), encode(["a"]), "another result", 'element 2 is "b"', "nothing follows", check],
  [
    "redis",
    bulk(`${long}1`),
    bulk(`${long}2`),
    "another result",
    `the reply is …${long.slice(-30)}1"`,
    `the reply is …${long.slice(-30)}2"`,
    check,
  ],
  [
    "redis",
    "%1\r\n+k\r\n:1\r\n",
    "%1\r\n+k\r\n:2\r\n",
    "another result",
    "the element has k: 1",
    "the element has k: 2",
    check,
  ],
])("shows how two replies of %s differ (%#)", (kind, one, other, result, first, next, advice) => {
  const replyOf = (given) => ({ bytes: "", summary: "", ...(typeof given === "string" ? { bytes: given } : given) });
  expect(nondeterminismText(wireProtocols[kind], "request", replyOf(one), replyOf(other)).split("\n")).toEqual([
    `\`request\` is not deterministic: after the same requests, it has ${result}.`,
    `  the first time, ${first}`,
    `  the next time, ${next}`,
    expect.stringContaining(advice),
  ]);
});

it.each([
  ["select xmin from t", "xmin"],
  ["select pid from pg_locks", "pid"],
  ["select pid from children", undefined],
  ["select 'xmin'", undefined],
  ["insert into t values (f()) on conflict (id) do update set n = 1 returning n, xmax = 0", undefined],
])("blames in `%s` the value %s", (sql, name) => {
  const [first, next] = ["1", "2"].map((value) => ({ bytes: rows(value), summary: "" }));
  expect(/It reads `(\w+)`/.exec(nondeterminismText(wireProtocols.postgres, sql, first, next))?.[1]).toBe(name);
});
