import { trial } from "./trial.ts";

await trial("failure-detector");
