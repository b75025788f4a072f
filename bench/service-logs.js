// `node bench/service-logs.js [ORDERS…]`: measures `conform` on generated logs of an order service, with and without
// damaged orders. Amounts are spread over 49,000 values, so few orders have the same events and share a search.
import { randomUUID } from "node:crypto";
import { closeSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { measure, reportMemory } from "./measure.js";

const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [10_000, 100_000, 280_000];
const service = "test/fixtures/order-service";
const batchSize = 50;

/** The lines of one order. One in 50 is logged out of order, and a damaged one is cancelled after its payment. */
function linesOf(number, isDamaged) {
  const [orderId, cents, start] = [randomUUID(), 499 + ((number * 7919) % 49_000), 1_790_000_000_000 + 3 * number];
  const line = (delay, msg, more) => ({
    level: 30,
    time: start + delay,
    pid: 7,
    name: "orders",
    orderId,
    ...more,
    msg,
  });
  return [
    line(0, "order created", { cents }),
    line(number % 50 === 0 ? 45 : 20, "payment captured", { cents }),
    line(40, isDamaged ? "order cancelled" : "order shipped"),
    ...(number % 3 === 0 ? [line(10, "request refused")] : []),
    ...(number % 4 === 0 ? [line(60, "refund issued", { cents: 1 + (number % cents) })] : []),
  ];
}

function writeLog(path, orders, isDamaged) {
  const file = openSync(path, "w");
  for (let first = 0; first < orders; first += batchSize) {
    const numbers = Array.from({ length: Math.min(batchSize, orders - first) }, (_, at) => first + at);
    const lines = numbers.flatMap((number) => linesOf(number, isDamaged(number))).sort((a, b) => a.time - b.time);
    writeSync(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  }
  closeSync(file);
}

const folder = mkdtempSync(join(tmpdir(), "lockstep-bench-"));
const log = join(folder, "orders.log");
try {
  for (const orders of sizes)
    for (const damaged of [0, Math.ceil(orders / 14)]) {
      writeLog(log, orders, (number) => damaged > 0 && number % 14 === 0);
      const command = ["conform", `${service}/order.spec`, log, "--map", `${service}/order.map.ts`, "--json"];
      const { stdout, stderr, cpu } = measure(process.execPath, ["--import", reportMemory, "dist/cli.js", ...command]);
      const [{ keys, input }] = JSON.parse(stdout).results;
      if (keys.failing !== damaged || keys.conforming !== orders - damaged) throw new Error(JSON.stringify(keys));
      const peak = Math.max(...[...stderr.matchAll(/peak (\d+)/g)].map(([, size]) => size / 1024));
      console.log(
        `${orders} orders, ${damaged} damaged, ${input.lines} lines: ${cpu.toFixed(1)} CPU seconds, ${peak.toFixed(0)} MiB`,
      );
    }
} finally {
  rmSync(folder, { recursive: true });
}
