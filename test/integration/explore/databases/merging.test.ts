import { standardSample } from "../../../sample.ts";
import { mergingTests } from "./merging.suite.ts";

mergingTests(standardSample);
