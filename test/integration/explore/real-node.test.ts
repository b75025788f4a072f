// @module-tag node
import { standardSample } from "../../sample.ts";
import { realNodeTests } from "./real-node.suite.ts";

realNodeTests(standardSample);
