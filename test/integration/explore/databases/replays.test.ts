import { standardSample } from "../../../sample.ts";
import { replayTests } from "./replays.suite.ts";

replayTests(standardSample);
