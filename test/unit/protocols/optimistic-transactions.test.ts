import { trial } from "./trial.ts";

await trial("optimistic-transactions");
