/**
 * Saved by `check lockstep`. It is red until the code is repaired:
 *
 * ✗ the code does what the model can't    4 steps, shortest
 *   #  who     what happens              model       what changed, messages
 *   1  c1      by itself                 ask         phase: Idle → Waiting
 *                                                    c1 ─Request→ server
 *   2  c2      by itself                 ask         phase: Idle → Waiting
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
 *   code   if the model is right: `step` of Server has to make server.holder Some(c1) with Request
 *   model  if the code is right: on Request has to make it Some(c2) (line 15)
 *   again  npx check lockstep ./wrong
 * ✗ wrong against Lock for Clients=2, crash ≤ 1, network ≤ 4: does what it can't
 *   22 pairs · 8 steps of the code · 0.8 s
 */
import { lockstep } from "lockstep";
import { test } from "node:test";
import definition from "./wrong/index.mjs";

test("the code does what the model can't", () =>
  lockstep({ ...definition, model: "./lock.spec" }, {}, {
    replay: [
      "c1: ask",
      "c2: ask",
      "server: Request from c1",
      "server: Request from c2",
    ],
  }));
