/** Compares `explore` with a search that executes every schedule, on random systems. Timeouts of 0 and immediates are compared with real Node instead. */
import { expect, it } from "vitest";
import { sfc32 } from "../../../src/base/random/index.ts";
import { compareGenerated, NothingCompared } from "../../comparisons.ts";
import type { Sample } from "../../sample.ts";
import { slowIf } from "../../tiers.ts";
import { counterexampleOf, outcomeOf } from "../../unit/explore/outcomes.ts";
import { type Io, type Program, referenceSearch } from "./reference-search.ts";

class Register {
  value = 0;
  read() {
    return this.value;
  }
  write(value: number) {
    this.value = value;
    return "done";
  }
  mix(digit: number) {
    this.value = this.value * 10 + digit;
    return this.value;
  }
}

type Operation = (io: Io, last: unknown, then: (result: unknown) => void) => void;

function randomProgram(seed: number): Program {
  const next = sfc32([seed, 1, 2], 12);
  const pick = <T>(...items: T[]): T => items[next() % items.length]!;
  const hasService = pick(true, false, false);
  function operation(mayCallService: boolean): Operation {
    const [store, digit, ms] = [pick("x", "x", "y"), pick(1, 2, 3), pick(5, 10, 20)];
    const call = pick<Operation>(
      (io, _last, then) => io.call(store, "read", 0, then),
      (io, last, then) => io.call(store, "write", (Number(last) || 0) + 1, then),
      (io, _last, then) => io.call(store, "mix", digit, then),
      (io, _last, then) => io.call(store, "mix", 1, then),
      ...Array<Operation>(mayCallService ? 5 : 0).fill((io, _last, then) => io.call("service", "run", digit, then)),
    );
    return pick<Operation>(
      call,
      call,
      (io, last, then) => call(io, last, (result) => (result === "failed" ? call(io, last, then) : then(result))),
      (io, last, then) => io.timer(ms, () => call(io, last, then)),
      (io, last, then) => call(io, last, () => then(io.now())),
      (io, last, then) => {
        call(io, last, () => {});
        then(0);
      },
      (io, last, then) => {
        let isLate = false;
        const clear = io.timer(10, () => {
          isLate = true;
          then("timeout");
        });
        call(io, last, (result) => {
          clear();
          if (!isLate) then(result);
        });
      },
    );
  }
  const client = (count: number): Program["clients"][string] => {
    const operations = Array.from({ length: count }, () => operation(hasService));
    return (io, finish) => {
      const step = (results: unknown[]): void =>
        results.length === count
          ? finish(results)
          : operations[results.length]!(io, results.at(-1), (result) => step([...results, result]));
      step([]);
    };
  };
  const work = pick<Operation>(
    operation(false),
    (_io, last, then) => then(last),
    (io, last, then) => io.call("service", "echo", last, then),
  );
  const service: Program["services"][string] = (io) => {
    let served = 0;
    return {
      run(argument, reply) {
        const number = ++served;
        work(io, argument, (result) => reply(`${number}:${result}`));
      },
      echo: (argument, reply) => reply(argument),
    };
  };
  const faults = pick(
    {},
    { crash: 1 },
    { fail: 1 },
    { late: 1 },
    { fail: 2 },
    { crash: 1, fail: 1 },
    { fail: 1, late: 1 },
    { pause: 1 },
    { pause: 1, crash: 1 },
  );
  return {
    stores: () => ({ x: new Register(), y: new Register() }),
    clients: pick(true, false, false) ? { a: client(1), b: client(1) } : { a: client(pick(1, 2, 2, 3)) },
    services: hasService ? { service } : {},
    faults: { crash: 0, fail: 0, late: 0, pause: 0, ...faults },
    maxPause: pick(7, 30),
    stalls: "late" in faults ? pick([], [15]) : [],
    until: pick(Infinity, Infinity, Infinity, 15),
    ordered: pick(true, false),
  };
}

/** The same program as async functions. */
function optionsOf({ stores, clients, services, ...others }: Program) {
  const ioOf = (handles): Io => ({
    call: (target, method, argument, then) => handles[target][method](argument).then(then, () => then("failed")),
    timer(ms, then) {
      const timer = setTimeout(then, ms);
      return () => clearTimeout(timer);
    },
    now: () => performance.now(),
  });
  const nodes: Record<string, (handles: object) => unknown> = {};
  for (const [name, client] of Object.entries(clients))
    nodes[name] = (handles) => new Promise((finish) => client(ioOf(handles), finish));
  for (const [name, service] of Object.entries(services))
    nodes[name] = (handles) =>
      Object.fromEntries(
        Object.entries(service(ioOf(handles))).map(([method, serve]) => [
          method,
          (argument: unknown) => new Promise((reply) => serve(argument, reply)),
        ]),
      );
  return { stores: stores(), nodes, ...others };
}

const observe = ({ x, y, a, b = undefined }): string => JSON.stringify([x.value, y.value, a, b]);

export function exploreReferenceTests(sample: Sample): void {
  const [batches, maxPrefixes] = sample.isExtended ? [20, 60_000] : [1, 10_000];

  for (const systems of sample.isExtended ? [30] : [10, 30])
    for (let batch = 0; batch < batches; batch++)
      it(
        `finds the same states, ends and shortest paths in ${systems} random systems, batch ${batch + 1}`,
        slowIf(systems > 10),
        async () => {
          await compareGenerated(systems, async (run) => {
            const seed = sample.seed(1000 * batch + run + 1);
            const program = randomProgram(seed);
            const expected = referenceSearch(program, observe, maxPrefixes);
            if (!expected) throw new NothingCompared("the reference search reached its limit");
            const options = optionsOf(program);
            // With more delays than any run can use, the bounded search must reach everything too.
            for (const delays of ["all", 1_000_000]) {
              const [all, ends] = [new Set<string>(), new Set<string>()];
              const outcome = await outcomeOf({
                ...options,
                delays,
                mergeIdle: seed % 4 === 0,
                always: (world: unknown) => void all.add(observe(world)),
                atEnd: (world: unknown) => void ends.add(observe(world)),
              });
              const name = `seed ${seed}, delays ${delays}`;
              expect(outcome.cause ?? outcome.message ?? outcome.verdict, name).toMatch(
                expected.ends.size > 0 ? /^holds$/ : /^(noEnd|nothingHappened)$/,
              );
              expect([...all].sort(), name).toEqual([...expected.all.keys()].sort());
              expect([...ends].sort(), name).toEqual([...expected.lasts.keys()].sort());
            }

            let [check, depths] =
              seed % 2 === 0 && expected.ends.size > 0 ? ["atEnd", expected.ends] : ["always", expected.all];
            if (seed % 3 === 0 && Number.isFinite(program.until)) [check, depths] = ["atUntil", expected.lasts];
            const [deepest, depth] = [...depths].at(-1)!;
            const failing = { ...options, [check]: (world: unknown) => observe(world) !== deepest };
            const { steps, replay } = await counterexampleOf(failing);
            expect(steps.length, `seed ${seed}`).toBe(depth);
            if (run % 3 === 0) expect((await counterexampleOf({ ...failing, replay })).steps).toEqual(steps);
            if (run % 3 === 1) expect((await counterexampleOf({ ...failing, delays: 1_000_000 })).steps).toEqual(steps);
          });
        },
      );
}
