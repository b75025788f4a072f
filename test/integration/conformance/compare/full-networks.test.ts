/** Checks that `compare` names a capacity that has dropped or blocked a send, whoever made that send. */
import { lockstep, type Process } from "lockstep";
import { describe, expect, it } from "vitest";
import { inlineModels } from "./inline-model.ts";

const modelOf = inlineModels();

const sender: Process = {
  recover: () => ({ count: 0 }),
  step: ({ count }, { type }) =>
    type === "emit" && count < 2 ? { state: { count: count + 1 }, send: { type: "Ping", to: "receiver" } } : undefined,
};
const receiver: Process = {
  recover: () => ({ heard: false }),
  step: (_, { type }) => (type === "Ping" ? { state: { heard: true } } : undefined),
};

describe.each(["tables", "interpreter"] as const)("with the engine %s", (engine) => {
  describe.each([
    ["the code", { Sender: sender }],
    ["the model", { Receiver: receiver }],
  ])("if %s sends", (_, processes) => {
    it.each(["drop", "block"])("names a capacity with `overflow %s`, unless it has room", async (overflow) => {
      const model = modelOf(`model Pings
param InFlight = 1
message Ping from Sender to Receiver
network unordered capacity InFlight overflow ${overflow}
process Sender as sender {
  volatile count: 0..2 = 0
  action emit when count < 2 { count += 1; send Ping to receiver }
}
process Receiver as receiver {
  volatile heard: Bool = False
  on Ping { heard := True }
}
terminal when True`);
      const fullWith = async (InFlight: number) =>
        (await lockstep({ model, processes, set: { InFlight } }, {}, { engine })).fullNetworks;
      expect(await fullWith(1)).toEqual([{ bound: "InFlight = 1", parameters: ["InFlight"], overflow, network: 1 }]);
      expect(await fullWith(2)).toBeUndefined();
    });
  });
});
