/** Tests the note on the orders that equal timestamps leave open. */
import fc from "fast-check";
import { expect, it } from "vitest";
import type { Operation } from "../../../../src/traces/histories/index.ts";
import { countTies } from "../../../../src/traces/histories/ties.ts";
import { inTimeOrder } from "../../../../src/traces/histories/time-order.ts";
import { event, runHistory } from "../../../unit/traces/histories/history-command.ts";

/** A write from 1 to 2, and a read that misses it. */
const staleRead = (call: number, key = "a") =>
  `{"ClientId":1,"Input":{"op":"put","key":"a","value":1},"Call":1,"Return":2}
{"ClientId":2,"Input":{"op":"get","key":"${key}"},"Call":${call},"Output":null,"Return":4}\n`;
const note = "the order of 1 pair of operations";

it("names the open orders and the remedy in every output of a pass", async () => {
  const saved = { junit: "h.xml", sarif: "h.sarif", svg: "h.svg" };
  const flags = Object.entries(saved).flatMap(([format, file]) => [`--${format}`, file]);
  const { exit, text, files } = await runHistory(staleRead(2), [...flags]);
  expect([exit, text]).toEqual([0, expect.stringMatching(`${note}: .*shared counter`)]);
  for (const file of Object.values(saved)) expect(String(files.get(file)), file).toContain(note);
  const { output } = await runHistory(staleRead(2), ["--json"]);
  expect(JSON.parse(output).notChecked).toMatchObject([{ name: note }]);
});

it.each([
  ["distinct times", staleRead(3), 12],
  ["different keys", staleRead(2, "b"), 0],
])("has no note for %s", async (_, history, exit) => {
  expect(await runHistory(history)).toMatchObject({ exit, text: expect.not.stringContaining("the order of") });
});

it("has the note for events only if their times order them", async () => {
  const history = [0, 1]
    .flatMap((client) =>
      ["invoke", "ok"].map((type, at) => event(type, "write", "1", client, `, :time ${client + at}`)),
    )
    .join("");
  expect((await runHistory(history)).text).not.toContain(note);
  expect((await runHistory(history, ["--order", "time"])).text).toContain(note);
});

it("counts as a comparison of all pairs does", () => {
  const outcome = fc.constantFrom<Operation["outcome"]>("ok", "ok", "fail", "pending");
  const shape = fc.record({ client: fc.nat(2), key: fc.nat(1), start: fc.nat(3), length: fc.nat(1), outcome });
  fc.assert(
    fc.property(fc.array(shape), fc.boolean(), (shapes, isPerKey) => {
      const all = shapes.map(
        ({ client, key, start, length, outcome }, at): Operation => ({
          ...{ client: `${client}`, call: { name: "read", key }, outcome, firstLine: at, isInterval: true },
          ...{ begin: at, end: at, beginTime: start, endTime: start + length },
        }),
      );
      const touches = (a: Operation, b: Operation) =>
        a.outcome === "ok" && b.outcome !== "fail" && a.endTime === b.beginTime;
      const pairs = all
        .flatMap((a, at) => all.slice(0, at).map((b) => [a, b] as const))
        .filter(([a, b]) => a.client !== b.client && (!isPerKey || a.call.key === b.call.key))
        .filter(([a, b]) => touches(a, b) || touches(b, a));
      expect(countTies(inTimeOrder(all, "time") as readonly Operation[], isPerKey)).toBe(pairs.length);
    }),
  );
});

it("orders the operations of a client as a search of all orders does", async () => {
  const shape = fc.record({
    client: fc.nat(1),
    start: fc.nat(3),
    length: fc.nat(2),
    isRead: fc.boolean(),
    value: fc.nat(1),
  });
  type Shape = typeof shape extends fc.Arbitrary<infer One> ? One : never;
  await fc.assert(
    fc.asyncProperty(fc.array(shape, { minLength: 2, maxLength: 6, size: "max" }), async (all) => {
      const precedes = (a: Shape, b: Shape) =>
        a.start + a.length < b.start ||
        (a.client === b.client &&
          a.start + a.length === b.start &&
          (a.length + b.length > 0 || all.indexOf(a) < all.indexOf(b)));
      const hasOrder = (left: readonly Shape[], state: number): boolean =>
        left.length === 0 ||
        left.some((one) => {
          const others = left.filter((other) => other !== one);
          if (others.some((other) => precedes(other, one)) || (one.isRead && one.value !== state)) return false;
          return hasOrder(others, one.value);
        });
      const lines = all.map(({ client, start, length, isRead, value }) =>
        JSON.stringify({
          ...{ ClientId: client, Call: start, Return: start + length },
          ...(isRead ? { Input: "read", Output: value } : { Input: { op: "write", value } }),
        }),
      );
      const { exit } = await runHistory(lines.join("\n"), ["--object", "register", "--initial", "0"]);
      expect(exit === 12 ? "violated" : exit === 151 ? "error" : "linearizable").toBe(
        hasOrder(all, 0) ? "linearizable" : "violated",
      );
    }),
    { numRuns: 200 },
  );
});
