/** Tests that an async service is held to its request after it has awaited the disk. */
import { expect, it } from "vitest";
import { asyncProcess, lockstep, type Protocol, simulate } from "../../../../src/index.ts";

const inputs = () => ["pay", "ship"].map((type) => ({ type, from: "client", id: 1 }));
const shop = (name: string, fields = {}): Protocol => ({
  model: "test/integration/explore/async-process/shop.spec",
  processes: { Shop: { ...asyncProcess("./shop.mjs", { export: name, maxHistory: 3 }), ...fields } },
});

it.each([
  ["shipsUnpaid", { inputs }, "no open request asks for pay"],
  ["shipsUnpaid", {}, "no open request asks for pay"],
  ["shipsOnPayment", {}, "ship counts"],
  ["paysAnother", {}, "no open request asks for pay"],
])("rejects %s with %o", async (name, fields, why) => {
  await expect(lockstep(shop(name, fields))).rejects.toThrow(why);
});

it("accepts a correct service, and a declared sequence", { tags: "slow" }, async () => {
  await lockstep(shop("correct", { inputs }));
  await lockstep({ ...shop("shipsOnPayment"), sequences: [["pay:", "pay", "ship"]] });
});

it("accepts the validated runs of a correct service", { tags: "slow" }, async () => {
  await simulate({ ...shop("correct", { inputs }), contract: { any: () => undefined } }, { seeds: 1 });
});
