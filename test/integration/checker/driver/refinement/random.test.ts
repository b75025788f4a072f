// @module-tag essential
import { standardSample } from "../../../../sample.ts";
import { refinementTests } from "./random.suite.ts";

refinementTests(standardSample);
