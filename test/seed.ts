/**
 * Fixes the seed of property tests, so that a new failure is caused by a change and not by chance. Set `LOCKSTEP_SEED`
 * to try other values.
 */
import fc from "fast-check";
import { runSeed } from "./sample.ts";

fc.configureGlobal({ seed: runSeed });
