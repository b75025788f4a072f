import { standardSample } from "../../../sample.ts";
import { strongerFaultTests } from "./stronger.suite.ts";

strongerFaultTests(standardSample);
