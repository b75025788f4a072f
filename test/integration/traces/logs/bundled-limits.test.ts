/** The bundled models cannot be edited, so raising their bounds must not give a warning that fails `--strict`. */
// @module-tag slow
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { enlarged, jobsOf } from "../../../../src/api/internal/jobs.ts";
import { files } from "../../../../src/api/model-file.ts";
import { logProperties } from "../../../../src/traces/logs/model/log-properties.ts";
import { weakenedProperties } from "../../../../src/traces/logs/model/weakened-properties.ts";

it.each(readdirSync("models").filter((name) => name.endsWith(".spec")))("weakens no property of %s", (file) => {
  const [job] = jobsOf(`models/${file}`, {}, files).jobs;
  const lifted = [...enlarged(job, {}, files).bounding].map((name) => ({ name, from: 1, to: 2 }));
  const model = { ...job.model, properties: logProperties(job.model, []).evaluated };
  expect(weakenedProperties(model, lifted, [], String)).toEqual([]);
});
