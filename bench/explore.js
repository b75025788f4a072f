// `npm run bench -- --explore`: measures `explore` on a checkout with cockatiel's `retry`. Each row runs in a new process.
// The time is the CPU time of the call, on all threads. The first call includes compiling Lockstep's code and the user's.
import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";

const rows = [
  { name: "two shops, one crash and one failure", shops: 2, faults: { crash: 1, fail: 1 } },
  { name: "three shops, one crash and one failure", shops: 3, faults: { crash: 1, fail: 1 } },
];

async function measureRow({ shops, faults }) {
  const { explore } = await import("../dist/index.js");
  const { Bank, Checkout } = await import("../test/unit/conformance/async/checkout.mjs");
  const shop = ({ db, bank }) => new Checkout(db, bank, (order) => order).pay("o1").catch(() => {});
  for (const label of ["first call", "second call"]) {
    const began = process.cpuUsage();
    const { statistics, seconds } = await explore({
      stores: { db: new Map(), bank: new Bank() },
      nodes: Object.fromEntries(Array.from({ length: shops }, (_, at) => [`shop${at + 1}`, shop])),
      faults,
      always: ({ bank }) => Object.keys(bank.charges).length < 2,
    });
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
  for (const [at, { name }] of rows.entries()) {
    console.log(`explore: ${name}`);
    execFileSync(process.execPath, [file, `${at}`], { stdio: "inherit" });
  }
}

if (process.argv[1] === file) await measureRow(rows[process.argv[2]]);
