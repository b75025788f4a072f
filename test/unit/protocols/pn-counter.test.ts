import { trial } from "./trial.ts";

await trial("pn-counter");
