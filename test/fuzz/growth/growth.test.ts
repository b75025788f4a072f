/** The standard sample of the differential test of `grow`. */
import { standardSample } from "../../sample.ts";
import { growthTests } from "./growth.suite.ts";

growthTests(standardSample);
