/** What too few generals come to (§2): their code is right, and a traitor misleads them all the same. */
import { type Me, simulate } from "lockstep";
import { expect, it } from "vitest";
import { takesPart } from "./calls.ts";
import generals from "./index.ts";

it("of three generals, a loyal lieutenant retreats while his commander attacks", async () => {
  await expect(simulate({ ...generals, runs: { Generals: 3 } })).rejects.toThrow(
    /IC2 does not hold: g1 says Attack, and g\d says Retreat.*lies of g\d/s,
  );
});

it("knows no call below OM(0), which only a real traitor can name: it does not fit into the model's messages", () => {
  const nodes = { General: ["g1", "g2", "g3", "g4"] };
  const me: Me = { name: "g2", names: { General: "g2" }, peers: ["g1", "g3", "g4"], nodes, parameters: { M: 1 } };
  expect([takesPart(["g3"], me), takesPart(["g3", "g4"], me)]).toEqual([true, false]);
});
