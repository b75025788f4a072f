// @module-tag slow
import { standardSample } from "../../sample.ts";
import { operationFaultTests } from "./operation-faults.suite.ts";

operationFaultTests(standardSample);
