/** The standard sample of `model-rule.suite.ts`. */
import { standardSample } from "../../sample.ts";
import { modelRuleTests } from "./model-rule.suite.ts";

modelRuleTests(standardSample);
