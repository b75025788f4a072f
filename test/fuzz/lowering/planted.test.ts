import { standardSample } from "../../sample.ts";
import { plantedLoweringTests } from "./planted.suite.ts";

plantedLoweringTests(standardSample);
