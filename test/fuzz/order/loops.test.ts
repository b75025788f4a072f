import { standardSample } from "../../sample.ts";
import { loopOrderTests } from "./loops.suite.ts";

loopOrderTests(standardSample);
