/**
 * `node measure.js BUILD KEYS SIZE [complete]`: checks a correct cache, and prints how many wrong transitions would have
 * passed. The calls depend only on the model until the first difference, so it replays them on each wrong cache.
 */
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const [build, keys, size, complete] = process.argv.slice(2);
const [Keys, Size, sampleSize] = [Number(keys), Number(size), 500];
const { lockstep } = await import(pathToFileURL(join(build, "dist/index.js")));

const names = ["put", "get", "drop"];
const calls = names.flatMap((name) => Array.from({ length: Keys }, (_, at) => ({ name, key: at + 1 })));
const [orders, numbers] = [[[]], new Map([["", 0]])];

function numberOf(order) {
  if (!numbers.has(`${order}`)) numbers.set(`${order}`, orders.push(order) - 1);
  return numbers.get(`${order}`);
}

/** The transitions by state and call. */
const table = [];
for (const order of orders)
  table.push(
    calls.map(({ name, key }) => {
      const [others, hit] = [order.filter((other) => other !== key), name === "get" && order.includes(key)];
      return { hit, to: numberOf(name === "put" || hit ? [...others, key].slice(-Size) : others) };
    }),
  );

/** Each swaps two neighbours in the order after one call in one state. */
const mutants = table.flat().flatMap((edge) => {
  const order = orders[edge.to];
  return order.slice(1).map((key, at) => ({ edge, to: numberOf(order.toSpliced(at, 2, key, order[at])) }));
});

function passes(mutant, run) {
  let [right, wrong] = [0, 0];
  return run.every((call) => {
    const [expected, edge] = [table[right][call], table[wrong][call]];
    [right, wrong] = [expected.to, edge === mutant.edge ? mutant.to : edge.to];
    return edge.hit === expected.hit;
  });
}

function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

const runs = [];
let [stoppedAt, planning] = [Infinity, 0];

function handle(name, cache, { key }) {
  const call = names.indexOf(name) * Keys + key - 1;
  const { hit, to } = table[cache.state][call];
  runs.at(-1).push(call);
  cache.state = to;
  return hit;
}

const { system } = await lockstep({
  model: new URL("cache.spec", import.meta.url),
  set: { Keys, Size },
  system: {
    start() {
      // Planning is the longest pause between two runs.
      planning = Math.max(planning, cpuSeconds() - stoppedAt);
      runs.push([]);
      return { state: 0 };
    },
    stop: () => (stoppedAt = cpuSeconds()),
    actions: Object.fromEntries(names.map((name) => [name, (cache, args) => handle(name, cache, args)])),
    uncompared: ["order"],
    answers: ["hit"],
    ...(complete && { complete: true }),
  },
});
const cpu = cpuSeconds();
const sample = mutants.filter((_, at) => at % Math.ceil(mutants.length / sampleSize) === 0);
const survivors = sample.filter((mutant) => runs.every((run) => passes(mutant, run))).length;
console.log(JSON.stringify({ system, mutants: sample.length, survivors, planning, cpu }));
