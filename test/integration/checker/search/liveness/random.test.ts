import { standardSample } from "../../../../sample.ts";
import { temporalPropertyTests } from "./random.suite.ts";

temporalPropertyTests(standardSample);
