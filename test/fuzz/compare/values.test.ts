import { standardSample } from "../../sample.ts";
import { observedValueTests } from "./values.suite.ts";

observedValueTests(standardSample);
