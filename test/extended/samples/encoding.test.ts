import { encodingTests } from "../../integration/prover/encoding/encoding.suite.ts";
import { extendedSample } from "../../sample.ts";

encodingTests(extendedSample);
