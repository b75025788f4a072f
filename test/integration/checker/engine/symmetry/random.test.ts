// @module-tag slow
import { standardSample } from "../../../../sample.ts";
import { symmetryTests } from "./random.suite.ts";

symmetryTests(standardSample);
