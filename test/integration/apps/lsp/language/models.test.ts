// @module-tag slow
import { standardSample } from "../../../../sample.ts";
import { modelAnalysisTests } from "./models.suite.ts";

modelAnalysisTests(standardSample);
