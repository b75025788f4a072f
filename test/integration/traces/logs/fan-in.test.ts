import { standardSample } from "../../../sample.ts";
import { fanInTests } from "./fan-in.suite.ts";

fanInTests(standardSample);
