/** The standard sample of the differential test of duplicates in a small network. */
import { standardSample } from "../../sample.ts";
import { pipelineTests } from "./pipelines.suite.ts";

pipelineTests(standardSample);
