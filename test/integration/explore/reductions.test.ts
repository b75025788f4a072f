import { standardSample } from "../../sample.ts";
import { reductionTests } from "./reductions.suite.ts";

reductionTests(standardSample);
