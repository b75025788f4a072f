// @module-tag slow
import { standardSample } from "../../../sample.ts";
import { operationTests } from "./operations.suite.ts";

operationTests(standardSample);
