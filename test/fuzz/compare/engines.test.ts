import { standardSample } from "../../sample.ts";
import { lockstepEngineTests } from "./engines.suite.ts";

lockstepEngineTests(standardSample);
