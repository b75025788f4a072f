// `npx lockstep explore races.js` finds the three bugs, and verifies their fixes.
import assert from "node:assert";
import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { postgres, redis } from "lockstep";

const db = await postgres({ setup: () => execFileSync("node", ["migrate.js"], { cwd: import.meta.dirname }) });
const cache = await redis();
const env = { DATABASE_URL: db.url, REDIS_URL: cache.url, NODE_ENV: "test" };
const common = { stores: { db, cache }, env, delays: 1 };

const shop = async ({ load }) => void (await load("./server.js"));
const send = (method, path, body) =>
  fetch(`http://shop${path}`, { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) });

const buyer = async (_, customer) => (await send("POST", "/orders", { product: 1, customer })).status;

export const overselling = {
  ...common,
  nodes: { shop, ann: buyer, bob: buyer },
  always: ({ db }) => {
    assert(db.products[0].stock >= 0, "sold more than was in stock");
  },
  atEnd: ({ ann, bob }) => {
    assert.deepEqual([ann, bob].sort(), [201, 409]);
  },
};

async function payer() {
  for (let attempt = 0; attempt < 2; attempt++)
    if ((await send("POST", "/orders/1/charge").catch(() => {}))?.ok) return;
}

export const doubleCharge = {
  ...common,
  nodes: { shop, cy: payer },
  faults: { fail: 1 },
  atEnd: ({ db }) => {
    assert(db.charges.length === 1, `charged ${db.charges.length} times`);
  },
};

const visitor = async () => (await send("GET", "/prices/1")).json();
async function admin() {
  await send("PUT", "/prices/1", { price: 50 });
  await sleep(1000);
  return visitor();
}

export const staleCache = {
  ...common,
  nodes: { shop, ann: visitor, admin },
  atEnd: ({ admin }) => {
    assert(admin === 50, "the old price is still shown");
  },
};

const fixed = (system) => ({ ...system, env: { ...system.env, FIXED: "1" } });
export const oversellingFixed = fixed(overselling);
export const doubleChargeFixed = fixed(doubleCharge);
export const staleCacheFixed = fixed(staleCache);
