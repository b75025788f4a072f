/** All tables of the benchmark, by name. */
import { cpus, totalmem, type } from "node:os";
import * as checkers from "./checkers.js";
import * as code from "./code.js";
import * as cores from "./cores.js";
import * as growth from "./growth.js";
import * as includes from "./includes.js";
import * as lemmas from "./lemmas.js";
import * as logs from "./logs.js";
import * as loop from "./loop.js";
import * as models from "./models.js";
import * as mutation from "./mutation.js";
import * as picks from "./picks.js";
import * as rumur from "./rumur.js";
import * as walks from "./walks.js";

export const tables = {
  ...models,
  ...loop,
  ...lemmas,
  ...mutation,
  ...picks,
  ...includes,
  ...growth,
  ...cores,
  ...checkers,
  ...rumur,
  ...code,
  ...walks,
  ...logs,
};

/** Describes the hardware, on every page. */
export const machine = {
  columns: ["processor", "cores", "memory", "system", "Node"],
  rows: [
    () => ({
      cells: [cpus()[0].model, cpus().length, `${Math.ceil(totalmem() / 2 ** 30)} GiB`, type(), process.versions.node],
    }),
  ],
};
