import { expect, it } from "vitest";
import { threadsWithin } from "../../../../src/checker/driver/request/worker-count.ts";

const mebibyte = 2 ** 20;

it.each([
  ["one per core", { cores: 8 }, 8000, 4, 8, 7856],
  ["limited by memory", { cores: 64 }, 300, 4, 4, 252],
  ["fewer for a large compiled model", { cores: 64 }, 3000, 230, 4, 2500],
  ["one in very little memory", { cores: 64 }, 50, 4, 1, 50],
  ["as requested, beyond the cores", { cores: 2, workers: 4 }, 8000, 4, 4, 7952],
  ["limited by memory when requested", { cores: 2, workers: 64 }, 300, 4, 4, 252],
  ["two when requested, in any memory", { cores: 1, workers: 3 }, 1, 4, 2, 1],
])("the threads of a search are %s", (_, demand, limit, instance, workers, left) => {
  const divided = threadsWithin(demand, limit * mebibyte, instance * mebibyte);
  expect(divided).toEqual({ workers, memoryBytes: left * mebibyte });
});
