/** The standard sample of the comparison with an explicit network. */
import { standardSample } from "../../sample.ts";
import { explicitNetworkTests } from "./explicit.suite.ts";

explicitNetworkTests(standardSample);
