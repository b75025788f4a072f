import { falseClaimTests } from "../../integration/prover/false-claims/false-claims.suite.ts";
import { extendedSample } from "../../sample.ts";

falseClaimTests(extendedSample);
