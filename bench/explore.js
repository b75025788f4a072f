// `npm run bench -- --explore`: measures `explore`. Each row runs in a new process. The time is the CPU time of the call,
// on all threads. The first call includes compiling Lockstep's code and the user's.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const named = (prefix, count, node) =>
  Object.fromEntries(Array.from({ length: count }, (_, at) => [`${prefix}${at + 1}`, node]));

/** Shops that pay the same order, with cockatiel's `retry`. */
async function checkout(shops, loads = false) {
  const path = "../test/unit/conformance/explore/checkout.mjs";
  const { Bank, Checkout } = await import(path);
  const payWith = (Class, db, bank) => new Class(db, bank, (order) => order).pay("o1").catch(() => {});
  const shop = loads
    ? ({ db, bank, load }) => payWith(load(path).Checkout, db, bank)
    : ({ db, bank }) => payWith(Checkout, db, bank);
  return {
    stores: { db: new Map(), bank: new Bank() },
    nodes: named("shop", shops, shop),
    faults: { crash: 1, fail: 1 },
    always: ({ bank }) => Object.keys(bank.charges).length < 2,
  };
}

/** Clients that each make three calls on their own key, directly or through one server. */
function separateKeys(clients, hasServer) {
  async function record(db, bank, key) {
    if (!(await db.has(key))) await bank.add(key).then(() => db.set(key, true));
  }
  const server = ({ db, bank }) => ({ record: (key) => record(db, bank, key) });
  return {
    stores: { db: new Map(), bank: new Set() },
    nodes: hasServer
      ? { server, ...named("client", clients, (world, name) => world.server.record(name)) }
      : named("client", clients, ({ db, bank }, name) => record(db, bank, name)),
    atEnd: ({ db }) => db.size === clients,
  };
}

const rows = [
  ["two shops, one crash and one failure", () => checkout(2)],
  ["three shops, one crash and one failure", () => checkout(3)],
  ["three shops that use `load`", () => checkout(3, true)],
  ["six clients with their own keys", () => separateKeys(6, false)],
  ["three clients of one server", () => separateKeys(3, true)],
];

async function measureRow([, optionsOf]) {
  const { explore } = await import("../dist/index.js");
  const options = await optionsOf();
  for (const label of ["first call", "second call"]) {
    const began = process.cpuUsage();
    const { statistics, seconds } = await explore(options);
    const { user, system } = process.cpuUsage(began);
    const [{ states }, cpu] = [statistics, (user + system) / 1e6];
    const cells = [states, cpu, states / cpu, seconds, states / seconds].map((value, at) =>
      value.toLocaleString("en-US", { maximumFractionDigits: at % 2 === 1 ? 2 : 0 }).padStart(13),
    );
    console.log(`  ${label.padEnd(14)}${cells.join("")}`);
  }
}

const file = fileURLToPath(import.meta.url);

export function measureExplore() {
  for (const [at, [name]] of rows.entries()) {
    console.log(`explore: ${name}`);
    execFileSync(process.execPath, [file, `${at}`], { stdio: "inherit" });
  }
}

if (process.argv[1] === file) await measureRow(rows[process.argv[2]]);
