import { trial } from "./trial.ts";

await trial("quorum-replication");
