import { trial } from "./trial.ts";

await trial("vector-clocks");
