/** The extended sample of the test that merging PostgreSQL's states keeps all outcomes. */
import { mergingTests } from "../../integration/conformance/databases/merging.suite.ts";
import { extendedSample } from "../../sample.ts";

mergingTests(extendedSample);
