import { trial } from "./trial.ts";

await trial("two-phase-commit");
