// @module-tag large
import { standardSample } from "../../../sample.ts";
import { dataLimitTests } from "./data-limit.suite.ts";

dataLimitTests(standardSample);
