import assert from "node:assert/strict";
import { test } from "node:test";
import { explore } from "lockstep";
import { orderAsKey, randomKey } from "./payment.mjs";

test("with the order as its key, an order is charged at most once", () => explore(orderAsKey));

test("with a random key, a crash charges it twice", () => assert.rejects(explore(randomKey), /charged twice/));
