// Systems without real servers. Each has a bug.
import { scrypt } from "node:crypto";
import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { gzip } from "node:zlib";

const signUpAfter = (work) => {
  const client = async ({ db }, name) => {
    if (await db.has("ann")) return false;
    await work();
    await db.set("ann", name);
    return true;
  };
  return { stores: { db: new Map() }, nodes: { a: client, b: client }, atEnd: ({ a, b }) => a !== b };
};

export const hash = signUpAfter(() => promisify(scrypt)("secret", "salt", 8, { N: 2 }));
export const digest = signUpAfter(async () => crypto.subtle.digest("SHA-256", await promisify(gzip)("text")));
export const file = signUpAfter(() => readFile(new URL("../node_modules/pg/package.json", import.meta.url)));
export const immediate = signUpAfter(() => new Promise(setImmediate).then(() => sleep(0)));
export const random = { ...signUpAfter(() => sleep(Math.random() < 0.5 ? 5 : 10)), random: [0, 0.999] };

const bank = { charges: 0, charge() { this.charges++; } };
const chargesOnce = (client, faults) => ({ stores: { bank }, nodes: { client }, faults, always: ({ bank }) => bank.charges <= 1 });

export const crash = chargesOnce(({ bank }) => bank.charge(), { crash: 1 });
export const fail = { ...chargesOnce(({ bank }) => bank.charge().catch(() => bank.charge()), { fail: 1 }), ordered: true };
export const late = chargesOnce(async ({ bank }) => {
  const timeout = sleep(100).then(() => sleep(100, "timeout"));
  if (await Promise.race([bank.charge(), timeout])) await bank.charge();
}, { late: 1 });
export const stall = {
  ...chargesOnce(async ({ bank }) => {
    const deadline = Date.now() + 500;
    await bank.charge();
    if (Date.now() > deadline) await bank.charge();
  }, { late: 1 }),
  stalls: [1000],
};

const post = async () => (await fetch("http://shop/pay", { method: "POST", body: "1" })).status;
export const http = {
  ...chargesOnce(undefined, { crash: 1, fail: 1 }),
  nodes: {
    shop: ({ bank, load }) => load("./shop.mjs").serve(bank),
    client: () => post().catch(post).catch(() => {}),
  },
};

export const deadlock = {
  nodes: { lock: () => ({ held: false, take() { return this.held ? new Promise(() => {}) : (this.held = true); } }), a: ({ lock }) => lock.take(), b: ({ lock }) => lock.take() },
};

export const model = {
  stores: { db: new Set(), bank: new Set() },
  nodes: { shop: ({ db, bank }) => Promise.all([bank.add("o1"), db.add("o1")]) },
  model: "order.spec",
  as: ({ db, bank }) => ({ charged: bank.has("o1"), paid: db.has("o1") }),
};
