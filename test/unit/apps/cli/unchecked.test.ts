/** Checks that a verdict lists what it did not check. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { calls, event, op, runHistory } from "../../traces/histories/history-command.ts";
import { createFakeHost } from "./fake-host.ts";

const model = `model Sim
state q: 0..2 = 0
action flip { q := 1 - q }
fair weak flip
property Busy: always eventually q = 1
reachable One: q = 1
reachable Two: q = 2
`;

async function walk(text: string) {
  const host = createFakeHost(new Map([["m.spec", text]]));
  const exit = await main(["m.spec", "--simulate", "--walks", "5", "--trace-out", "t.json"], host);
  return { exit, output: host.written.map(({ text }) => text).join(""), isWritten: host.files.has("t.json") };
}

it("names what random walks left undecided, and the trace that was not written", async () => {
  const { exit, output, isWritten } = await walk(model);
  expect([exit, isWritten]).toEqual([3, false]);
  expect(output).toContain("Busy: walks cannot decide temporal properties\n");
  expect(output).toContain("not reached so far: Two");
  expect(output).toContain("nothing was written to t.json");
});

it("writes the trace of a violation", async () => {
  const { exit, output, isWritten } = await walk(`${model}invariant Zero: q = 0\n`);
  expect([exit, isWritten]).toEqual([12, true]);
  expect(output).not.toContain("nothing was written");
});

const withRevision = op("write", "1") + op("read", "nil", "{:value 1, :revision 9}");

it.each([
  ["metadata", withRevision, [], "revision"],
  ["the rest of a record", withRevision, ["--result-field", "value"], "revision"],
  ["an acknowledgement", calls(['{"kind":"write","value":1}', '{"ok":true,"term":2}']), [], "term"],
  ["a refusal", op("write", "1") + op("cas", "[2 3]", "{:swapped false, :current 7}"), [], "current"],
  ["a completion", event("invoke", "write", "1") + event("ok", "write", "1", 0, ", :rev 3"), [], "rev"],
  ["a field that the user dropped", withRevision, ["--ignore-field", "revision"], undefined],
  ["a record that is compared", op("write", "{:version 1}") + op("read", "nil", "{:version 1}"), [], undefined],
])("lists the ignored fields of results: %s", async (_, history, options, fields) => {
  const { exit, text } = await runHistory(history, options);
  expect([exit, /ignored fields of results: (\w+)/.exec(text)?.[1]], text).toEqual([0, fields]);
  const { output } = await runHistory(history, [...options, "--json"]);
  expect(output.includes("ignored fields of results")).toBe(fields !== undefined);
});

it.each([
  ["a folder that cannot be read", ["."], "cannot read the folder `locked`: access is denied"],
  ["code in a folder that cannot be read", ["code", "-m", "m.spec", "locked"], "cannot read the folder `locked`"],
  ["more files of code than it can check", ["code", "-m", "m.spec", "many"], "more than 2,000 files"],
])("reports %s", async (_, args, message) => {
  const many = Array.from({ length: args.includes("many") ? 2001 : 0 }, (_, at) => [`many/${at}.ts`, ""] as const);
  const text = "model One\nprocess P as p {\n  durable n: 0..1 = 0\n  action go { n := 1 - n }\n}\n";
  const host = createFakeHost(new Map([["m.spec", text], ["locked/a.ts", ""], ...many]));
  const list: typeof host.list = (path, onFailure) => {
    if (path !== "locked") return host.list(path);
    onFailure?.("access is denied");
    return [];
  };
  const exit = await main(args, { ...host, list });
  expect(host.written.map(({ text }) => text).join("")).toContain(message);
  expect(exit).toBe(151);
});

it.each([
  ["the time limit", ["--max-time", "0.01"], 3],
  ["an interrupt", [], 130],
])("stops connecting to the queue at %s", async (_, options, exit) => {
  const handlers = new Set<() => void>();
  const onInterrupt = (handler: () => void) => {
    handlers.add(handler);
    return () => void handlers.delete(handler);
  };
  const connectToQueue = () =>
    new Promise<never>(() => {
      if (options.length === 0) for (const handler of handlers) handler();
    });
  const host = { ...createFakeHost(new Map([["m.spec", model]])), onInterrupt, connectToQueue };
  expect(await main(["m.spec", "--queue", "redis://unused", "--junit", "r.xml", ...options], host)).toBe(exit);
  expect(host.files.has("r.xml")).toBe(true);
});
