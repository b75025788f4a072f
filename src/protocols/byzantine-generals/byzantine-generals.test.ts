/** Tests OM(m) with too few generals (§2): a traitor can mislead them even though their code is correct. */
import { type NodeContext, simulate } from "lockstep";
import { expect, it } from "vitest";
import { takesPart } from "./calls.ts";
import generals from "./index.ts";

it("with three generals, a loyal lieutenant retreats while the commander attacks", async () => {
  await expect(simulate({ ...generals, runs: { Generals: 3 } })).rejects.toThrow(
    /IC2 does not hold: g1 says Attack, and g\d says Retreat.*Byzantine behaviour of g\d/s,
  );
});

it("rejects a call nested deeper than OM(0), which a real traitor can send but the model's messages cannot represent", () => {
  const nodes = { General: ["g1", "g2", "g3", "g4"] };
  const me: NodeContext = {
    name: "g2",
    names: { General: "g2" },
    peers: ["g1", "g3", "g4"],
    nodes,
    parameters: { M: 1 },
  };
  expect([takesPart(["g3"], me), takesPart(["g3", "g4"], me)]).toEqual([true, false]);
});
