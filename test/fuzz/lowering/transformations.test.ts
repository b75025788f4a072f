import { standardSample } from "../../sample.ts";
import { transformationTests } from "./transformations.suite.ts";

transformationTests(standardSample);
