/** A sample of the mutants of three services. The extended tier has the others. */
import { standardSample } from "../../../../sample.ts";
import { serviceMutantTests } from "./services.suite.ts";

serviceMutantTests(standardSample);
