import { trial } from "./trial.ts";

await trial("key-value-store");
