// `npm run bench -- --databases`: measures `explore` on PostgreSQL, on Linux, after `npm run test:install`. The CPU time is
// that of this process and of the server.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { applications } from "../test/clients/tickets/system.js";

/** The CPU seconds of a process and of all its descendants, including those that have ended. */
export function cpuSeconds(pid = process.pid) {
  try {
    const read = (file) => readFileSync(`/proc/${pid}/${file}`, "utf8");
    const ticks = read("stat").split(") ")[1].split(" ").slice(11, 15);
    const children = readdirSync(`/proc/${pid}/task`).flatMap(
      (task) => read(`task/${task}/children`).match(/\d+/g) ?? [],
    );
    return [...ticks.map((count) => count / 100), ...children.map((child) => cpuSeconds(child))].reduce(
      (sum, part) => sum + part,
    );
  } catch {
    // It has just ended, and counts towards its parent.
    return 0;
  }
}

async function measure(name, work) {
  const before = cpuSeconds();
  const result = await work();
  const seconds = cpuSeconds() - before;
  const { verdict = "", statistics } = result;
  const size = statistics ? `${statistics.states} states, ${statistics.serverRequests} server requests` : "";
  console.log(`${name.padEnd(56)}${seconds.toFixed(2).padStart(7)} s  ${verdict.padEnd(10)}${size}`);
  return { result, seconds };
}

const accounts = "create table account (id int primary key, balance int); insert into account values (1, 100);";
const otherTables = Array.from(
  { length: 49 },
  (_, at) =>
    `create table t${at} (id serial primary key, account int references account, note text); insert into t${at} values (0, 1, '');`,
);
const withdrawal =
  (locks) =>
  ({ load }) =>
    load("../test/clients/drivers/pg.js").withdraw(locks);
const payment = ({ load }, name) => load("../test/clients/scripts.js").pay(name);

export async function measureDatabases() {
  const { explore, postgres } = await import("../dist/index.js");
  const search = (name, db, count, node, faults) =>
    measure(name, () =>
      explore({
        stores: { db },
        env: { DATABASE_URL: db.url },
        nodes: Object.fromEntries([..."abcd".slice(0, count)].map((letter) => [letter, node])),
        faults,
        atEnd: ({ db }) => db.account[0].balance === 100 - 10 * count,
      }).catch((error) => error.outcome ?? Promise.reject(error)),
    );
  const { result: small } = await measure("starting the server", () => postgres({ setup: accounts }));
  const large = await postgres({ setup: accounts + otherTables.join("") });
  await search("a lost update", small, 2, withdrawal(false));
  for (const count of [2, 3, 4]) {
    const one = await search(`${count} transactions`, small, count, withdrawal(true));
    const fifty = await search("  with 50 tables", large, count, withdrawal(true));
    console.log(`  ratio ${(fifty.seconds / one.seconds).toFixed(2)}`);
  }
  const payments = await postgres({ setup: `${accounts} create table paid (id text primary key)` });
  for (const faults of [{ fail: 1 }, { crash: 1 }, { crash: 1, fail: 1 }])
    await search(`2 retried payments, ${Object.keys(faults).join(" and ")}`, payments, 2, payment, faults);
  for (const name of Object.keys(applications))
    for (const variant of ["lost update", "locked"])
      execFileSync(process.execPath, [`${import.meta.dirname}/application.js`, name, variant], { stdio: "inherit" });
  execFileSync(process.execPath, [`${import.meta.dirname}/operations.js`], { stdio: "inherit" });
}
