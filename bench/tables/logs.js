/** The table about `conform` and `history`. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { jsonLines, transactionEvents } from "../../test/integration/traces/histories/random-transactions.js";
import { count, lockstep, rounded } from "../measure.js";
import { writeOrderLog } from "../order-log.js";
import { writeServiceLog } from "../services/index.js";

const row = (command, input, { cpu, mebibytes }) => ({
  cpu,
  cells: [`\`${command}\``, input, rounded(cpu), count(mebibytes)],
});

const orders = (size) => (build, folder) => {
  const [log, service] = [join(folder, "orders.log"), "test/fixtures/order-service"];
  writeOrderLog(log, size, (number) => number % 14 === 0);
  const command = ["conform", `${service}/order.spec`, log, "--map", `${service}/order.map.ts`, "--json"];
  const run = lockstep(build, command, { exits: [12], memory: true });
  const [{ keys, input }] = JSON.parse(run.stdout).results;
  if (keys.failing !== Math.ceil(size / 14) || keys.failing + keys.conforming !== size)
    throw new Error(JSON.stringify(keys));
  return row("conform", `${count(input.lines)} lines about ${count(size)} orders`, run);
};

/** The target: at most 1.4 times the CPU time of release 0.5.0. */
const service = (name, size) => (build, folder) => {
  const log = join(folder, `${name}.log`);
  writeServiceLog(log, name, size);
  const command = ["conform", `bench/services/${name}.spec`, log, "--map", "bench/services/events.map.js", "--json"];
  for (const parameter of name === "carts" ? ["Products", "MaxQuantity", "MaxCents"] : ["MaxCents"])
    command.push("--grow", parameter);
  const run = lockstep(build, command, { memory: true });
  const [{ keys, input }] = JSON.parse(run.stdout).results;
  if (keys.conforming !== size) throw new Error(JSON.stringify(keys));
  return row("conform", `${count(input.lines)} lines about ${count(size)} ${name}`, run);
};

/** The target: ten times the writes take at most 12 times the CPU time, and at most 1 GB. */
const raft = (writes) => (build, folder) => {
  const traces = join(folder, "traces");
  rmSync(traces, { recursive: true, force: true });
  lockstep(build, ["cluster", "raft", "--trace-dir", traces, "--do", `put x 0; load ${writes} 1`]);
  const run = lockstep(build, ["conform", "models/raft.spec", join(traces, "trace.jsonl")], { memory: true });
  return row("conform", `${/[\d,]+ events/.exec(run.stdout)} of a Raft cluster`, run);
};

const transactions = (kind, level) => (build, folder) => {
  const file = join(folder, "history.jsonl");
  const options = { kind, transactions: 100_000, reads: "latest", clients: 20, keys: 10, timeouts: 2 };
  writeFileSync(file, jsonLines(transactionEvents(1, options)));
  const run = lockstep(build, ["history", file, "--isolation", level], { memory: true });
  return row("history", `100,000 transactions on ${kind}, \`${level}\``, run);
};

export const logs = {
  columns: ["command", "input", "CPU seconds", "peak MiB"],
  rows: [
    orders(10_000),
    orders(280_000),
    service("wallets", 4000),
    service("payments", 8000),
    service("carts", 2000),
    raft(1000),
    raft(10_000),
    transactions("lists", "strict-serializable"),
    transactions("registers", "serializable"),
  ],
};
