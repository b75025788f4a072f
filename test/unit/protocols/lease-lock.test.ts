import { trial } from "./trial.ts";

await trial("lease-lock");
