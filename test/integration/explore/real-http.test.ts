/** The standard sample of `real-http.suite.ts`. */
// @module-tag node
import { standardSample } from "../../sample.ts";
import { realHttpTests } from "./real-http.suite.ts";

realHttpTests(standardSample);
