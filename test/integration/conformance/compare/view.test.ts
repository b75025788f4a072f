// @module-tag slow
import { standardSample } from "../../../sample.ts";
import { nodeViewTests } from "./view.suite.ts";

nodeViewTests(standardSample);
