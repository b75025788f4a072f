// @module-tag essential
import { standardSample } from "../../../sample.ts";
import { mutatedInputTests } from "./mutated-input.suite.ts";

mutatedInputTests(standardSample);
