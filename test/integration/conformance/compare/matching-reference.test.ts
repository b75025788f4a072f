import { standardSample } from "../../../sample.ts";
import { stepMatchingTests } from "./matching-reference.suite.ts";

stepMatchingTests(standardSample);
