import { standardSample } from "../../../sample.ts";
import { encodingTests } from "./encoding.suite.ts";

encodingTests(standardSample);
