/**
 * Tests histories that passed through a logger or a container tool: its timestamps are used, and no operation is
 * skipped.
 */
import { describe, expect, it } from "vitest";
import { op, runHistory } from "../../../unit/traces/histories/history-command.ts";

type Fields = Record<string, unknown>;

const json = (value: unknown): string => JSON.stringify(value);
const run = (lines: readonly string[], ...options: string[]) => runHistory(`${lines.join("\n")}\n`, options);

/** A history in Lockstep's own format that writes 1, writes 2, and reads. */
const own = (read: number): Fields[] =>
  [{ kind: "write", value: 1 }, { kind: "write", value: 2 }, { kind: "read" }].flatMap((call, id) => [
    { operation: "invoke", client: `c${id}`, id, call },
    { operation: "ok", client: `c${id}`, id, result: id === 2 ? read : undefined },
  ]);
const jepsen = (read: number): Fields[] =>
  ["write", "write", "read"].flatMap((f, process) => [
    { process, type: "invoke", f, value: f === "read" ? null : process + 1 },
    { process, type: "ok", f, value: f === "read" ? read : process + 1 },
  ]);

describe("timestamps outside the operation", () => {
  const iso = (second: number) => `2025-03-01T08:00:0${second}.5Z`;
  const columns = ({ process, type, f, value }: Fields) => `${process}\t:${type}\t:${f}\t${value ?? "nil"}`;
  it.each<[string, (record: Fields, second: number) => string]>([
    ["kubectl", (record, second) => `[pod/p/c] ${iso(second)} ${json(record)}`],
    ["compose and Jepsen's text", (record, second) => `control-1  | ${iso(second)} ${columns(record)}`],
    ["Go's log", (record, second) => `2025/03/01 08:00:0${second} op ${json(record)}`],
    [
      "a zone after a space",
      (record, second) => `2025-03-01 1${5 - second}:00:0${second}.5 +0${5 - second}:00 [INF] ${json(record)}`,
    ],
    ["GMT and an offset", (record, at) => `2025-03-01 1${5 - at}:00:0${at} GMT+0${5 - at}00 ${json(record)}`],
    ["UTC or a word", (record, at) => `2025-03-01 08:00:0${at} ${at % 2 ? "UTC" : "PUT"} ${json(record)}`],
    ["text that starts like a zone", (record, second) => `2025-03-01 08:00:0${second} +0${second}ms ${json(record)}`],
    ["Docker's files", (record, second) => json({ log: `${json(record)}\n`, time: iso(second) })],
    ["pino's nestedKey", (record, second) => json({ level: 30, time: second, payload: record })],
    ["@timestamp", (record, second) => json({ ...record, "@timestamp": iso(second) })],
  ])("%s", async (_, write) => {
    for (const [read, exit] of [
      [2, 0],
      [1, 12],
    ] as const) {
      const lines = jepsen(read).map(write);
      expect((await run(lines)).exit).toBe(exit);
      const readFirst = [0, 1, 4, 5, 2, 3].map((at) => lines[at]!);
      expect(await run(readFirst)).toMatchObject({ exit: 151, text: expect.stringContaining("--order time") });
      expect((await run(readFirst, "--order", "time")).exit).toBe(exit);
    }
  });

  it.each(["CEST", "[PST]", "GMT+2", "(+02:00)", "PM", "Europe/Berlin"])(
    "do not order a history in %s",
    async (zone) => {
      const inZone = (read: number) =>
        jepsen(read).map((record, at) => `2025-03-01 10:00:0${at} ${zone} ${json(record)}`);
      expect(await run(inZone(1), "--order", "time")).toMatchObject({
        exit: 151,
        text: expect.stringContaining("`+02:00`"),
      });
      expect([(await run(inZone(2))).exit, (await run(inZone(1))).exit]).toEqual([0, 12]);
    },
  );
});

describe("an operation that cannot be read is not skipped", () => {
  const renamed = (record: Fields) => Object.entries(record).map(([key, value]) => [key.toUpperCase(), value]);
  it.each<[string, (record: Fields) => string]>([
    ["in a message", (record) => json({ level: 30, msg: `done ${json(record)}` })],
    ["in another field", (record) => json({ level: 30, data: { text: json(record) } })],
    ["in a list inside an envelope", (record) => json({ level: 30, payload: [record] })],
    ["encoded twice", (record) => json(json(record))],
    ["Python", (record) => json(record).replaceAll('"', "'").replaceAll(":", ": ")],
    [
      "logfmt",
      (record) =>
        `level=INFO ${Object.entries(record)
          .map((field) => field.join("="))
          .join(" ")}`,
    ],
    ["capitals", (record) => json(Object.fromEntries(renamed(record)))],
  ])("%s", async (_, write) => {
    for (const records of [own(1), jepsen(1)]) {
      const { exit, text } = await run([...records.slice(0, -1).map(json), write(records.at(-1)!)]);
      expect([exit, text]).toEqual([151, expect.stringContaining("h:6:")]);
    }
  });

  it("but lines that merely share words with an operation are", async () => {
    const others = ["type=info process=api started", "operation: ok", json({ msg: "operation=insert client=a id=3" })];
    expect((await run([...others, ...own(2).map(json)])).exit).toBe(0);
  });
});

it.each([
  (second: number) => `[pod/p/c] 2025-03-01T08:00:0${second}Z `,
  (second: number) => `08:00:0${second} INFO operation `,
])("rejects a last line that is truncated anywhere, including in its prefix (%#)", async (prefix) => {
  const lines = own(1).map((record, second) => prefix(second) + json(record));
  const last = lines.pop()!;
  for (let length = 1; length < last.length; length += 4)
    expect((await runHistory([...lines, last.slice(0, length)].join("\n"))).exit, last.slice(0, length)).toBe(151);
  expect((await runHistory([...lines, last, "exited with code 0"].join("\n"))).exit).toBe(12);
});

it("suggests the mutex object when a client releases a lock that it does not hold", async () => {
  const { exit, text } = await runHistory(op("acquire", "nil") + op("release", "nil", "nil", 1));
  expect([exit, text]).toEqual([12, expect.stringContaining("--object mutex")]);
});

it("treats `name` as bunyan's field only if it is constant", async () => {
  const logged = (read: number, name: (record: Fields) => string) =>
    run(jepsen(read).map((record) => json({ name: name(record), hostname: "h", v: 0, ...record })));
  expect((await logged(2, () => "app")).exit).toBe(0);
  expect((await logged(1, () => "app")).exit).toBe(12);
  expect((await logged(2, ({ process }) => `register ${process}`)).text).toContain("--key-field name");
});

it("does not enumerate the orders of items that stay in a queue", async () => {
  const enqueue = (type: string, value: number) =>
    `{:process ${value % 2}, :type :${type}, :f :enqueue, :value ${value}}\n`;
  const pair = (a: number) => enqueue("invoke", a) + enqueue("invoke", a + 1) + enqueue("ok", a) + enqueue("ok", a + 1);
  const pairs = Array.from({ length: 30 }, (_, at) => pair(2 * at)).join("");
  // The pending dequeue may take one item, so the other dequeue gets one of the first two.
  const ending = (item: string) => `{:process 5, :type :invoke, :f :dequeue}\n${op("dequeue", "nil", item, 6)}`;
  const exitOf = async (item: string) => (await runHistory(pairs + ending(item), ["--max-states", "5000"])).exit;
  expect([await exitOf("1"), await exitOf("2"), await exitOf("4")]).toEqual([0, 12, 12]);
});
