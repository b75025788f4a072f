// An order must be charged at most once, even if a shop crashes or a call fails.
import assert from "node:assert/strict";
import { Checkout } from "./checkout.mjs";

/** Ignores a charge whose idempotency key it has seen before. */
class Bank {
  charges = {};
  charge(key, amount) {
    this.charges[key] ??= amount;
  }
}

const system = {
  stores: { db: new Map(), bank: new Bank() },
  faults: { crash: 1, fail: 1 },
  always: ({ bank }) => {
    assert(Object.keys(bank.charges).length <= 1, "the order is charged twice");
  },
};

// A shop may give up after a failed call, so its errors are caught.
const shop =
  (keyOf) =>
  ({ db, bank }) =>
    new Checkout(db, bank, keyOf).pay("o1").catch(() => {});

/** Fails: after a crash, the shop charges again with a new key. */
export const randomKey = { ...system, nodes: { shop: shop() } };

/** Holds, even if two shops handle the same order. */
export const orderAsKey = { ...system, nodes: { a: shop((order) => order), b: shop((order) => order) } };
