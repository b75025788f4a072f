/** Small models with real systems, and ways to check them. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { lockstep, type System } from "../../../../src/index.ts";
import { newFolder } from "../../../compat/fixtures.ts";

/** Only the tours run, unless the system asks for random calls. */
export function definitionOf(text: string, system: System, others: object = {}) {
  const model = join(newFolder(), "m.spec");
  writeFileSync(model, `model M\n${text}\n`);
  return { model, system: { randomCalls: 0, ...system }, ...others };
}

export const toured = (...given: Parameters<typeof definitionOf>) => lockstep(definitionOf(...given));

export const rejectionOf = (check: Promise<unknown>) =>
  check.then(
    () => Promise.reject(new Error("the check passed")),
    (error) => Object.assign(error, { text: error.message.replace(/\s+/g, " ") }),
  );

export const failureOf = (...given: Parameters<typeof definitionOf>) => rejectionOf(toured(...given));

export const counterModel = `param Max = 2
state n: 0..Max = 0
action add when n < Max { n += 1 }
action clear { n := 0 }`;

export const counter = (actions: System["actions"] = {}, others: Partial<System> = {}): System => ({
  start: ({ Max }) => ({ n: 0, max: Max }),
  actions: { add: (s) => s.n < s.max && s.n++, clear: (s) => (s.n = 0), ...actions },
  shows: ({ n }) => ({ n }),
  ...others,
});
