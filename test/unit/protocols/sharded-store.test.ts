import { trial } from "./trial.ts";

await trial("sharded-store");
