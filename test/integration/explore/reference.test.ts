import { standardSample } from "../../sample.ts";
import { exploreReferenceTests } from "./reference.suite.ts";

exploreReferenceTests(standardSample);
