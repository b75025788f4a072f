/** The traces through the other clients and ORMs. */
import { traceTests } from "../../integration/explore/databases/traces.suite.ts";
import { extendedSample } from "../../sample.ts";

traceTests(extendedSample);
