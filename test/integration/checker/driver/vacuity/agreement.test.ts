import { standardSample } from "../../../../sample.ts";
import { coverageMarkTests } from "./agreement.suite.ts";

coverageMarkTests(standardSample);
