/** Tests the foundations of simulated runs: the random generator and the event queue. */
import { describe, expect, it } from "vitest";
import { EventQueue } from "../../../../src/conformance/simulation/event-queue.ts";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";

describe("random numbers", () => {
  const draw = (seed: number) => {
    const random = createRandom(seed);
    return Array.from({ length: 6 }, () => random.between(0, 99));
  };

  it("depend only on the seed, and on all of its bits", () => {
    expect(draw(1)).toEqual(draw(1));
    expect(draw(2 ** 40 + 1)).not.toEqual(draw(1));
  });

  it("are uniformly distributed", () => {
    const random = createRandom(7);
    const counts = Array.from({ length: 10 }, () => 0);
    for (let count = 0; count < 10_000; count++) counts[random.between(0, 9)]! += 1;
    for (const count of counts) expect(Math.abs(count - 1000)).toBeLessThan(120);
  });

  it("from a fork do not depend on draws from its parent", () => {
    const [one, other] = [createRandom(3), createRandom(3)];
    const [fork, same] = [one.fork(), other.fork()];
    other.between(0, 9);
    expect(fork.between(0, 1e9)).toBe(same.between(0, 1e9));
  });
});

it("the event queue orders events by time, then by insertion order", () => {
  const queue = new EventQueue();
  const random = createRandom(5);
  const happened: (readonly [number, number])[] = [];
  for (let entered = 0; entered < 500; entered++)
    queue.after(random.between(0, 40), () => void happened.push([queue.now, entered]));
  while (queue.runNext(30));
  expect(happened.every(([time]) => time <= 30)).toBe(true);
  const sorted = [...happened].sort(([time, entered], [other, later]) => time - other || entered - later);
  expect(happened).toEqual(sorted);
  expect(queue.runNext(30)).toBe(false);
});
