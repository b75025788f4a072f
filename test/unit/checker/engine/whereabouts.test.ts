/** Actions that wait at other places are not looked at; whatever can happen, or fail, is what the interpreter finds. */
import { expect, it } from "vitest";
import { compare, modelOfText } from "./differential.ts";

const many = Array.from({ length: 40 }, (_none, at) => at);

const models: Readonly<Record<string, string>> = {
  "steps of tasks, and a place of which each member has its own": `model M
    process P as p[1..2] ordered {
      volatile left: 0..2 = 2
      task work { ${many.map((at) => `step s${at} ${at % 7 === 3 ? "when left > 0 { left -= 1 }" : "{ }"}`).join(" ")} }
    }
    fault restart { total: 1 }`,
  "numbers of a variable of the model, in any order, and some that it cannot have": `model M
    state pc: -3..45 = -3
    ${many.map((at) => `action a${at} when pc = ${(at * 17) % 41} { pc := ${((at + 1) * 17) % 41} }`).join(" ")}
    action begin when pc = -3 { pc := 0 }
    action never when pc = 46 { pc := 0 }
    action before when -4 = pc { pc := 0 }
    action any when pc > 30 { pc := -3 }`,
  "what fails before anybody's place is asked": `model M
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
