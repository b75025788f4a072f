/**
 * Tests dispatch on a program counter, which skips the actions that wait for another value. Steps and failures must
 * match the interpreter's.
 */
import { expect, it } from "vitest";
import { compare, modelOfText } from "./differential.ts";

const many = Array.from({ length: 40 }, (_none, at) => at);

const models: Readonly<Record<string, string>> = {
  "task steps, with a program counter per process": `model M
    process P as p[1..2] ordered {
      volatile left: 0..2 = 2
      task work { ${many.map((at) => `step s${at} ${at % 7 === 3 ? "when left > 0 { left -= 1 }" : "{ }"}`).join(" ")} }
    }
    fault restart { total: 1 }`,
  "values of a global variable in any order, including impossible ones": `model M
    state pc: -3..45 = -3
    ${many.map((at) => `action a${at} when pc = ${(at * 17) % 41} { pc := ${((at + 1) * 17) % 41} }`).join(" ")}
    action begin when pc = -3 { pc := 0 }
    action never when pc = 46 { pc := 0 }
    action before when -4 = pc { pc := 0 }
    action any when pc > 30 { pc := -3 }`,
  "a guard that fails before it tests the program counter": `model M
    type Phase = ${many.map((at) => `P${at}`).join(" | ")}
    process P as p[1..2] ordered {
      durable phase: Phase = P0
      durable n: 0..3 = 0
      ${many.map((at) => `action a${at} when ${at === 9 ? "6 div n > 0 and " : ""}phase = P${at} ${at === 5 ? "and 6 div n > 0 " : ""}{ phase := P${(at + 1) % 40} n := ${at % 4} }`).join(" ")}
    }`,
};

it.each(Object.entries(models))("%s", (_name, text) => {
  const { states, difference } = compare(modelOfText(text), 400);
  expect(difference).toBeUndefined();
  expect(states).toBeGreaterThan(30);
});
