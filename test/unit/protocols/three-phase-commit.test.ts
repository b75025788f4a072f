import { trial } from "./trial.ts";

await trial("three-phase-commit");
