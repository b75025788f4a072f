// @module-tag essential
import { standardSample } from "../../../sample.ts";
import { falseClaimTests } from "./false-claims.suite.ts";

falseClaimTests(standardSample);
