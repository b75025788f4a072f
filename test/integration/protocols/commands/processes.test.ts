// @module-tag slow
import { standardSample } from "../../../sample.ts";
import { protocolProcessTests } from "./processes.suite.ts";

protocolProcessTests(standardSample);
