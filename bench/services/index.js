/** Generates correct logs with real amounts for the models in this folder. Few keys have the same events. */
import { writeFileSync } from "node:fs";

/** Each returns the events of one key. `upTo(n)` draws an integer in 1..n. */
const services = {
  wallets(upTo) {
    let balance = 0;
    const move = (cents) => {
      balance += cents;
      return { action: cents > 0 ? "deposit" : "withdraw", args: { cents: Math.abs(cents) }, set: { balance } };
    };
    const moves = Array.from({ length: 6 }, () => move(balance > 0 && upTo(2) === 1 ? -upTo(balance) : upTo(90_000)));
    return [...moves, ...(balance > 0 ? [move(-balance)] : []), { action: "close" }];
  },
  payments(upTo) {
    const cents = 99 + upTo(90_000);
    const refund = () => ({ action: "refund", args: { cents: upTo(Math.floor(cents / 3)) } });
    return [
      { action: "authorize", args: { cents } },
      { action: "capture" },
      ...Array.from({ length: upTo(4) - 1 }, refund),
    ];
  },
  carts(upTo) {
    const products = Array.from({ length: upTo(6) }, () => `sku-${upTo(5000)}`);
    const items = Array.from({ length: 2 + upTo(8) }, () => ({
      product: products[upTo(products.length) - 1],
      count: upTo(5),
      cents: upTo(20_000),
    }));
    const cents = items.reduce((sum, item) => sum + item.cents, 0);
    return [...items.map((args) => ({ action: "add", args })), { action: "pay", args: { cents } }];
  },
};

export function writeServiceLog(path, service, keys) {
  let seed = 1;
  const upTo = (most) => {
    seed = (seed * 16_807) % 2_147_483_647;
    return 1 + (seed % most);
  };
  const lines = Array.from({ length: keys }, (_, key) =>
    services[service](upTo).map((event, at) => `${JSON.stringify({ key, version: at + 1, ...event })}\n`),
  );
  writeFileSync(path, lines.flat().join(""));
}
