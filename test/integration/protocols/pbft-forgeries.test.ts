/**
 * Tests that correct code is not blamed for messages nested in a forged one, whichever message types `byzantine.forges`
 * allows.
 */
// @module-tag slow
import { lockstep } from "lockstep";
import { expect, it } from "vitest";
import pbft from "../../../src/protocols/pbft/index.ts";

it("a forged NewView contains the Byzantine node's own view change, even if it cannot forge ViewChange messages", async () => {
  const set = { MaxView: 1, "byzantine.who": "{r1}", "byzantine.forges": "{NewView}" };
  const { never } = await lockstep(pbft, {}, { set, maxStates: 60, partial: true });
  expect(never).not.toContain("on NewView");
});
