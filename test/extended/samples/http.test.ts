/** The extended sample of the comparison of `explore` with real HTTP. */
import { describe } from "vitest";
import { realHttpTests } from "../../integration/explore/real-http.suite.ts";
import { extendedSample } from "../../sample.ts";

describe("async/real-http", () => realHttpTests(extendedSample));
