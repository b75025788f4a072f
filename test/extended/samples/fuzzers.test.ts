import { fuzzerTests } from "../../fuzz/soundness/fuzzers.suite.ts";
import { extendedSample } from "../../sample.ts";

fuzzerTests(extendedSample);
