/** Checks the `TTLCache` of Python's cachetools, through driver.py. */
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { program } from "lockstep";

const adapters = join(dirname(fileURLToPath(import.meta.resolve("lockstep/package.json"))), "adapters/python");
// Debian's package is installed for Debian's Python.
const driver = program(`env "PYTHONPATH=${adapters}" /usr/bin/python3 -B driver.py`);

/** @type {import("lockstep").ProgramSystemDefinition} */
export default {
  model: "ttl.spec",
  runs: { Capacity: 4, Keys: 6, Values: 3, Life: 5 },
  system: { ...driver, answers: ["found"], events: "evicted", uncompared: ["entries"] },
};
