/** The extended sample of the comparison of searches with and without helpers. */
import { helperTests } from "../../integration/checker/search/helpers.suite.ts";
import { extendedSample } from "../../sample.ts";

helperTests(extendedSample);
