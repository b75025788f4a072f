// @module-tag node
import { standardSample } from "../../sample.ts";
import { realWaitTests } from "./real-waits.suite.ts";

realWaitTests(standardSample);
