import { trial } from "./trial.ts";

await trial("multi-paxos");
