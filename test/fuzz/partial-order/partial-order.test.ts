/** The standard sample of the differential tests of partial-order reduction. */
import { standardSample } from "../../sample.ts";
import { partialOrderTests } from "./partial-order.suite.ts";

partialOrderTests(standardSample);
