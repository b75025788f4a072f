/** Compares the encoder with the interpreter on hand-written, bundled and random models. */
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { Sample } from "../../../sample.ts";
import { subjectOf } from "../../../unit/prover/subject.ts";
import { bundledModels } from "./acceptance.ts";
import { compareModel } from "./compare-model.ts";
import { randomModel } from "./random-models.ts";
import { compareSendModel, networks, sendModel } from "./send-models.ts";
import { compareSetModel, exactFormsIn, forms, setModel } from "./set-models.ts";

const folder = "test/integration/prover/encoding/models";

/** The others take up to a minute each. */
const quickModels = ["byzantine-generals", "failure-detector-timed", "two-phase-commit", "voting"].map(
  (name) => `models/${name}.spec`,
);

export function encodingTests(sample: Sample): void {
  const { isExtended } = sample;

  describe("the encoding agrees with the interpreter", () => {
    it.each(readdirSync(folder))("on %s", { tags: "slow" }, async (name) => {
      const subject = subjectOf(readFileSync(`${folder}/${name}`, "utf8"));
      const options = { seed: sample.seed(1), length: isExtended ? 40 : 5 };
      const { general, instance, sizes, refusals } = await compareModel(subject, options);
      // Only an instance has a connection reset.
      expect(refusals).toEqual(name === "channels.spec" ? [expect.stringContaining("empties a FIFO channel")] : []);
      expect(sizes).toBeGreaterThan(subject.defaults.size > 0 ? 1 : 0);
      for (const { initial, steps, converses, properties } of [general, instance])
        expect(Math.min(initial, steps, converses, properties)).toBeGreaterThan(0);
    });

    it.each(isExtended ? bundledModels : quickModels)("on %s", { tags: "slow" }, async (path) => {
      const { general, refusals } = await compareModel(subjectOf(path), {
        seed: sample.seed(2),
        length: isExtended ? 12 : 3,
      });
      if (refusals.length === 0) expect(general.properties).toBeGreaterThan(0);
    });

    it.each(sample.seeds(isExtended ? 5 : 1))("on the random models of batch %$", async (seed) => {
      const runs = isExtended ? 60 : 8;
      let steps = 0;
      for (let run = 0; run < runs; run++) {
        const text = randomModel(seed, run);
        const { general } = await compareModel(subjectOf(text), { seed: run, length: isExtended ? 8 : 3 }).catch(
          (cause) => Promise.reject(new Error(`${cause.message}\nin model ${run}:\n${text}`, { cause })),
        );
        steps += general.steps;
      }
      expect(steps).toBeGreaterThan(5 * runs);
    });

    it.each(sample.seeds(isExtended ? 5 : 1))(
      "on the random loops and extrema of batch %$",
      { tags: "slow" },
      async (seed) => {
        const runs = isExtended ? 150 : 40;
        const reached = new Set<string>();
        let [converses, errors] = [0, 0];
        for (let run = 0; run < runs; run++) {
          const text = setModel(seed, run);
          const { general } = await compareSetModel(text, run);
          converses += general.converses;
          errors += general.errors;
          for (const form of await exactFormsIn(text)) reached.add(form);
        }
        expect(Object.keys(forms).filter((form) => !reached.has(form))).toEqual([]);
        expect(converses).toBeGreaterThan(10 * runs);
        expect(errors).toBeGreaterThan(runs);
      },
    );

    it.each(sample.seeds(isExtended ? 5 : 1))(
      "on the random loops that send, and majorities, of batch %$",
      { tags: "slow" },
      async (seed) => {
        for (let run = 0; run < (isExtended ? 10 : 3) * networks.length; run++) {
          const text = sendModel(seed, run);
          const { general } = await compareSendModel(text, run);
          expect(Math.min(general.steps, general.clauses), text).toBeGreaterThan(0);
        }
      },
    );
  });
}
