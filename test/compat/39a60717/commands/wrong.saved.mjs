/**
 * Saved by `check compare`. This test fails until the code is fixed:
 *
 * ✗ the code takes a step that the model does not allow    4 steps, shortest
 *   #  who     what happens              model       what changed, messages
 *   1  c1      takes a step              ask         phase: Idle → Waiting
 *                                                    c1 ─Request→ server
 *   2  c2      takes a step              ask         phase: Idle → Waiting
 *                                                    c2 ─Request→ server
 *   3  server  receives Request from c1  on Request  holder: None → Some(c1)
 *                                                    server ─Grant→ c1
 *   4  server  receives Request from c2  on Request  holder.value: c1 → c2
 *                                                    server ─Grant→ c2
 *   could  on Request: server ─Refuse→ c2
 *   differ
 *     variable            the code         the model
 *     server.holder       Some(c2)         Some(c1)
 *     messages in flight  server→c2 Grant  server→c2 Refuse
 *   code   if the model is right: `step` of Server must set server.holder to Some(c1) on Request
 *   model  if the code is right: `holder := Some(client)` in the handler of Request (line 17) must set
 *          it to Some(c2), but is not reached because `holder = None` is false in the handler of
 *          Request (line 16)
 *   again  npx lockstep compare ./wrong
 * ✗ wrong does not conform to Lock for Clients=2, crash ≤ 1, network ≤ 4
 *   22 product states · 8 steps of the code · 0.8 s
 */
import { lockstep } from "lockstep";
import { test } from "node:test";
import definition from "./wrong/index.mjs";

test("the code takes a step that the model does not allow", () =>
  lockstep({ ...definition, model: "./lock.spec" }, {}, {
    replayFormat: "lockstep/replay/1",
    replay: [
      "c1: ask",
      "c2: ask",
      "server: Request from c1",
      "server: Request from c2",
    ],
  }));
