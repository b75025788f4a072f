import { trial } from "./trial.ts";

await trial("byzantine-generals");
