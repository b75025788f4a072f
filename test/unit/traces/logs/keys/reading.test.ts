/** How lines reach a mapping's `read`, and how mistakes in a mapping are reported. */
import { expect, it } from "vitest";
import type { Mapping } from "../../../../../src/index.ts";
import { conformWithOfferedGrow } from "../../../../conform-result.ts";
import { eventsOf, orderModel, read } from "./order-logs.ts";

const records = eventsOf("a", "create:5 ship");
const each = (format: (json: string) => string) => records.map((one) => `${format(JSON.stringify(one))}\n`).join("");

it.each(
  Object.entries({
    "JSON lines among text": `[main] starting {"port":80}\n\n${each((json) => json)}`,
    "a compact array": JSON.stringify(records),
    "an array on each line": each((json) => `[${json}]`),
    "an indented array": JSON.stringify(records, undefined, 2),
    "docker compose": each((json) => `\x1b[32mshop-1  |\x1b[0m ${json}`),
    "Docker's files": each((json) => JSON.stringify({ log: `${json}\n`, stream: "stdout" })),
  }),
)("reads records from %s", async (_name, text) => {
  const { failures } = await conformWithOfferedGrow(orderModel, { text }, { mapping: { read } });
  expect(failures[0]?.example.steps.map(({ action }) => action.replace(/\(.*/, ""))).toEqual(["create", "ship"]);
});

it("passes a text line whole, with its time and any JSON in it", async () => {
  const text = '2026-01-05T10:00:00.250Z cancel 7 {}\n2026-01-05T11:00:00.100+01:00 create 7 {"cents":499}';
  const fromText = (line: string) => {
    const [time, action, key, args] = line.split(" ");
    return { time, action: action!, key, args: JSON.parse(args!) };
  };
  expect(
    await conformWithOfferedGrow(orderModel, { text }, { mapping: { read: fromText, lag: 0, grow: ["MaxCents"] } }),
  ).toMatchObject({
    report: "",
    events: 2,
  });
});

it("reads the Maps and Sets of an event", async () => {
  const text = `model M state seen: Set<0..3> = {} state counts: Map<0..1, 0..3> = { k: 0 for k in 0..1 }
    action add(n in 0..3) { insert n into seen; counts[1] := n }`;
  const set = { seen: new Set([2]), counts: new Map([0, 2].entries()) };
  const mapping = { read: ({ n }) => ({ key: n, action: "add", args: new Map([["n", n]]), set }) };
  const { failures } = await conformWithOfferedGrow(
    { file: "m.spec", text },
    { lines: [{ n: 1 }, { n: 2 }] },
    { mapping },
  );
  expect(failures.flatMap(({ keys }) => keys)).toEqual(["1"]);
});

it.each(
  Object.entries({
    "JSON lines": (json: string) => json,
    "Docker's files": (json: string) => JSON.stringify({ log: `${json}\n`, stream: "stdout" }),
  }),
)("warns if `read` uses a field that has two values, in %s", async (_name, format) => {
  const mapping: Mapping = { read: ({ key, msg }) => (msg.includes(" ") ? undefined : { key, action: msg }) };
  const check = (fields: string) => {
    const lines = ['{"key":"a","msg":"create"}', `{"key":"a",${fields}}`].map(format);
    return conformWithOfferedGrow(orderModel, { lines }, { mapping });
  };
  expect((await check('"msg":"ship","msg":"by carrier"')).report).toContain("`msg` has several values in");
  expect((await check('"msg":"pay","msg":"pay","level":1,"level":2')).report).toBe("");
});

it("keeps 64-bit keys apart", async () => {
  const lines = [2, 3].map((last) => `{"key":900719925474099${last},"action":"ship"}`);
  const { failures } = await conformWithOfferedGrow(orderModel, { lines }, { mapping: { read } });
  expect(failures[0]?.keys).toEqual(["9007199254740992", "9007199254740993"]);
});

it("counts skipped lines by message, and leaves a log without events undecided", async () => {
  const lines = [{ msg: "paid 7f3a-11" }, { msg: "paid 9c-2" }, "10:00:01 listening on 8080"];
  const { verdict, report } = await conformWithOfferedGrow(
    orderModel,
    { lines },
    { mapping: { read: ({ msg }) => void msg } },
  );
  expect(verdict).toBe("unknown");
  expect(report).toMatch(/3 lines: `read` returned no event\s+2 × paid \* · 1 × \(plain text\)/);
  const unread = await conformWithOfferedGrow(orderModel, { lines }, { mapping: { read } });
  expect(unread.report).toContain("2 × (JSON record)");
});

it.each<[string, unknown]>([
  ["did you mean `ship`", () => ({ action: "shipp" })],
  ["did you mean `cents`", () => ({ action: "pay", args: { cent: 1 } })],
  ["did you mean `args`", () => ({ action: "pay", arg: {} })],
  ["`args.cents` is undefined", (line) => ({ action: "pay", args: { cents: line.amount } })],
  ["`key` is undefined", (line) => ({ action: "ship", key: line.orderId })],
  ["`time` is undefined", (line) => ({ action: "ship", time: line.ts })],
  ["`version` is undefined", (line) => ({ action: "ship", version: line.rev })],
  ["`version` is undefined", (line) => ({ action: "ship", time: 1, version: line.rev })],
  ["`args` is undefined", (line) => ({ action: "pay", args: line.params })],
  ["`set` is undefined", (line) => ({ action: "ship", set: line.row })],
  ["expected an object with a value", () => ({ action: "pay", args: new URLSearchParams("cents=5") })],
  ["has no `lag`", () => ({ action: "ship", time: 1 })],
  ["only some events have a `key`", () => [{ action: "ship" }, { action: "ship", key: 1 }]],
  ["returned a promise", async () => undefined],
  ["`read` failed on this line", (line) => line.request.id],
])("refuses a mapping at the line where it goes wrong: %s", async (message, read) => {
  await expect(
    conformWithOfferedGrow(orderModel, { lines: records }, { mapping: { read } as Mapping }),
  ).rejects.toMatchObject({
    message: expect.stringContaining(message),
    diagnostics: [{ rule: "mapping", file: "log", line: 1 }],
  });
});

it("refuses several logs that nothing orders", async () => {
  const logs = records.map((record) => ({ lines: [record] }));
  await expect(conformWithOfferedGrow(orderModel, logs, { mapping: { read } })).rejects.toThrow("nothing orders");
  await expect(conformWithOfferedGrow(orderModel, logs)).rejects.toThrow("with a mapping that has `read`");
});

const [create, pay, ship] = [
  { action: "create", args: { cents: 5 } },
  { action: "pay", args: { cents: 5 } },
  { action: "ship" },
];

it.each([
  [
    "a record that Docker has split",
    "rejected",
    [create, ...['{"act', 'ion":"ship"}\n'].map((log) => ({ log, stream: "stdout", time: "2026-03-01T08:00:00Z" }))],
  ],
  [
    "versions that contradict times",
    "unknown",
    [
      { ...create, time: 0 },
      { ...pay, time: 100, version: 3 },
      { ...ship, time: 200, version: 2 },
    ],
  ],
  [
    "one id with two versions",
    "rejected",
    [create, pay, ship, ship].map((event, version) => ({ ...event, version, id: "r" })),
  ],
])("does not accept %s", async (_name, verdict, lines) => {
  const mapping = { read: (line) => (line.action ? line : undefined), lag: 10 };
  expect(await conformWithOfferedGrow(orderModel, { lines }, { mapping })).toMatchObject({ verdict });
});

it.each([
  ["an empty context", "{} ship", ["{} ship", ""]],
  ["a separator before an empty object", "ship | {}", ["ship | {}", "ship | "]],
  ["the prefix of a container", 'web-1  | {"a":1}', [{ a: 1 }, "web-1  | "]],
  ["colours in Docker's files", JSON.stringify({ log: "\x1b[32mship\x1b[0m\n", stream: "stdout" }), ["ship", ""]],
  ["a record after a lone brace", '{{"a":1}', [{ a: 1 }, ""]],
  ["a record after a torn one", '{"msg":"hea{"a":{"b":1}}', [{ a: { b: 1 } }, ""]],
])("passes a line with %s to `read`", async (_name, line, expected) => {
  const calls: unknown[] = [];
  await conformWithOfferedGrow(
    orderModel,
    { lines: [line] },
    { mapping: { read: (one, { prefix }) => void calls.push([one, prefix]) } },
  );
  expect(calls).toEqual([expected]);
});
