import { trial } from "./trial.ts";

await trial("conflict-resolution");
