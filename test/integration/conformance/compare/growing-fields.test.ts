/** Tests that a search which a limit stops names the fields that keep it from ending. */
// @module-tag node
import path from "node:path";
import { expect, it } from "vitest";
import { asyncProcess, type Process } from "../../../../src/index.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";

/** A gate that updates its field `extra` whenever it opens. */
const gateWith = <Extra>(first: Extra, next: (extra: Extra) => Extra): Process => ({
  recover: () => ({ isOpen: false, extra: first }),
  step({ isOpen, extra }, { type }) {
    if (type !== (isOpen ? "close" : "open")) return undefined;
    return { state: { isOpen: !isOpen, extra: isOpen ? extra : next(extra) } };
  },
});

async function namedFields(Gate: Process, maxStates = 30): Promise<readonly string[]> {
  const report = await failureOf(path.join(import.meta.dirname, "gate.spec"), { Gate }, { maxStates });
  expect(report).toContain("inconclusive");
  return [...report.matchAll(/`(\S+)`\s+of\s+Gate/g)].map(([, field]) => field!);
}

class Meter {
  readonly #visits: number;

  constructor(visits: number) {
    this.#visits = visits;
  }

  toJSON() {
    return { visits: this.#visits };
  }
}

it.each([
  ["extra", gateWith(0, (count) => count - 1)],
  ["extra.id", gateWith({ id: "a" }, ({ id }) => ({ id: `${id}-again` }))],
  ["extra.length", gateWith<string[]>([], (log) => [...log, "opened"])],
  ["extra[…]", gateWith(new Map([["a", 0]]), (map) => new Map([["a", map.get("a")! + 1]]))],
  ["Object.keys(extra).length", gateWith({}, (seen) => ({ ...seen, [Object.keys(seen).length]: true }))],
  ["extra.visits", gateWith(new Meter(0), (meter) => new Meter(meter.toJSON().visits + 1))],
  ["extra.all", gateWith({ day: 0, all: 0 }, ({ day, all }) => ({ day: (day + 1) % 7, all: all + 1 }))],
])("names only `%s`", async (field, Gate) => {
  expect(await namedFields(Gate)).toEqual([field]);
});

it("names nothing if only the combinations of bounded fields are many", async () => {
  expect(await namedFields(gateWith({ a: 0, b: 0 }, ({ a, b }) => ({ a: (a + 1) % 5, b: (b + 1) % 7 })))).toEqual([]);
});

it("names the private fields and closure variables of a service", { tags: "slow" }, async () => {
  const Gate = asyncProcess(path.join(import.meta.dirname, "services/gates.mjs"), { export: "counting" });
  expect((await namedFields(Gate, 14)).toSorted()).toEqual(["onOpen.log.length", "onOpen.meter.#visits"]);
});
