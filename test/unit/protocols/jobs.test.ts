import { trial } from "./trial.ts";

await trial("jobs");
