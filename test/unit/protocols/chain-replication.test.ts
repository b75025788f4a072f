import { trial } from "./trial.ts";

await trial("chain-replication");
