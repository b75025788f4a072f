/** Which messages a liar may forge is a setting. Whatever it is, correct code must not be blamed for what comes inside of them. */
import { lockstep } from "lockstep";
import { expect, it } from "vitest";
import pbft from "../../../src/protocols/pbft/index.ts";

it("a forged new view holds the liar's own view change, also where it sends none by itself", async () => {
  const set = { ...pbft.set, MaxView: 1, "byzantine.who": "{r1}", "byzantine.forges": "{NewView}" };
  const { never } = await lockstep({ ...pbft, set }, {}, { pairs: 60, partial: true });
  expect(never).not.toContain("on NewView");
});
