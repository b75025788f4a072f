import { standardSample } from "../../../sample.ts";
import { redisMergingTests } from "./redis-merging.suite.ts";

redisMergingTests(standardSample);
