// @module-tag slow
import { standardSample } from "../../../sample.ts";
import { streamClusterTests } from "./stream-processes.suite.ts";

streamClusterTests(standardSample);
