/** Strict `compare` must reject exactly those mutants of three services that do something which their model forbids. */
import { lockstep } from "lockstep";
import { describe, expect, it } from "vitest";
import type { Sample } from "../../../../sample.ts";
import { fileOf, mutantsOf, processesOf, services, sourceOf } from "./mutants.ts";
import { classify } from "./oracle.ts";

export async function verdictOf(service, processes) {
  try {
    const inferred = Object.entries(processes).map(([kind, code]) => [kind, { ...code, matching: "inferred" }]);
    await lockstep(fileOf(service, "spec"), Object.fromEntries(inferred), { maxStates: 300 });
    return "holds";
  } catch (error) {
    if (!error.checks) throw error;
    return ["violated", "error"].find((one) => error.checks.some(({ verdict }) => verdict === one)) ?? "undecided";
  }
}

/** A mutant is undecided if it declines every request, or if it repeats a member of a list without limit. */
const verdicts = {
  forbidden: ["violated"],
  malformed: ["error"],
  declines: ["holds", "undecided"],
  equivalent: ["holds", "undecided"],
};

export function serviceMutantTests(sample: Sample) {
  describe.each(Object.keys(services))("%s", { tags: "slow" }, (service) => {
    const original = processesOf(sourceOf(service));
    const [kind] = Object.keys(original);

    it("conforms", async () => expect(await verdictOf(service, original)).toBe("holds"));

    for (const { name, text } of sample.cases(mutantsOf(service), 40, ({ name }) => name)) {
      const processes = processesOf(text);
      if (!processes[kind].step || !processes[kind].recover) continue;
      const behaviour = classify(original[kind], processes[kind], services[service]);
      it(`${behaviour}: ${name}`, async () =>
        expect(verdicts[behaviour]).toContain(await verdictOf(service, processes)));
    }
  });
}
