/**
 * Generates Jepsen events from a simulated multi-version database, for tests and benchmarks. As in Elle's generator, a
 * key is replaced by a new one after `writesPerKey` writes.
 */

/** Returns a function that draws an integer below its argument. */
export function randomIntegers(seed) {
  let state = Math.imul(seed, 0x2c1b3c6d);
  return (below) => {
    state = (state + 0x9e3779b9) | 0;
    const mixed = Math.imul(state ^ (state >>> 16), 0x21f0aaad);
    return Math.floor(((Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97) >>> 0) / 2 ** 32) * below);
  };
}

/** Returns a function that draws a transaction of one to four micro-operations with unique values. */
export function transactionSource(random, { kind, keys, writesPerKey = 32 }) {
  const written = new Array(keys).fill(0);
  return () =>
    Array.from({ length: 1 + random(4) }, () => {
      const slot = random(keys);
      const key = slot + keys * Math.floor(written[slot] / writesPerKey);
      return random(2) ? ["r", key, null] : [kind === "lists" ? "append" : "w", key, ++written[slot]];
    });
}

/**
 * `reads` is `latest` for a strictly serializable database, `snapshot` for snapshot isolation, and `any` for reads of
 * any committed version. `timeouts` and `lies` (corrupted reads) are percentages.
 */
export function* transactionEvents(seed, shape) {
  const { kind, transactions, clients, reads = "latest", timeouts = 0, lies = 0 } = shape;
  const random = randomIntegers(seed);
  const draw = transactionSource(random, shape);
  const store = new Map();
  const running = new Map();
  let clock = 0;

  function execute({ value, start }) {
    const own = [];
    const result = value.map(([mode, key, item]) => {
      if (!store.has(key)) store.set(key, []);
      if (mode !== "r") {
        own.push({ key, item, time: clock + 1 });
        return [mode, key, item];
      }
      const until = reads === "any" ? random(clock + 1) : reads === "snapshot" ? start : clock;
      const seen = [...store.get(key).filter(({ time }) => time <= until), ...own.filter((one) => one.key === key)];
      const items = seen.map((one) => one.item);
      if (random(100) < lies) items.splice(random(items.length + 1), random(2), ...(random(3) ? [1 + random(4)] : []));
      return [mode, key, kind === "lists" ? items : (items.at(-1) ?? null)];
    });
    const conflicts = reads === "snapshot" && own.some(({ key }) => store.get(key).at(-1)?.time > start);
    if (conflicts || random(20) === 0) return { type: "fail", value };
    clock++;
    for (const write of own) store.get(write.key).push(write);
    return { type: "ok", value: result };
  }

  for (let begun = 0; begun < transactions || running.size > 0; ) {
    const process = random(clients);
    const open = running.get(process);
    if (open?.completion) {
      running.delete(process);
      yield { process, f: "txn", ...(random(100) < timeouts ? { type: "info", value: open.value } : open.completion) };
    } else if (open) open.completion = execute(open);
    else if (begun++ < transactions) {
      const value = draw();
      running.set(process, { value, start: clock });
      yield { process, f: "txn", type: "invoke", value };
    }
  }
}

export const jsonLines = (events) => Array.from(events, (event) => `${JSON.stringify(event)}\n`).join("");
