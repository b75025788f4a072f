import { trial } from "./trial.ts";

await trial("stream");
