/**
 * Generates the log of an order service. Amounts are spread over 49,000 values, so few orders have the same events and
 * share a search.
 */
import { randomUUID } from "node:crypto";
import { closeSync, openSync, writeSync } from "node:fs";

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

export function writeOrderLog(path, orders, isDamaged) {
  const file = openSync(path, "w");
  for (let first = 0; first < orders; first += batchSize) {
    const numbers = Array.from({ length: Math.min(batchSize, orders - first) }, (_, at) => first + at);
    const lines = numbers.flatMap((number) => linesOf(number, isDamaged(number))).sort((a, b) => a.time - b.time);
    writeSync(file, lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  }
  closeSync(file);
}
