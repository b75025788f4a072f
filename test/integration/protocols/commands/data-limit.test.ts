// @module-tag slow
import { standardSample } from "../../../sample.ts";
import { dataLimitTests } from "./data-limit.suite.ts";

dataLimitTests(standardSample);
