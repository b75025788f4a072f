import { standardSample } from "../../sample.ts";
import { limitTests } from "./limits.suite.ts";

limitTests(standardSample);
