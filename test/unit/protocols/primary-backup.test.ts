import { trial } from "./trial.ts";

await trial("primary-backup");
