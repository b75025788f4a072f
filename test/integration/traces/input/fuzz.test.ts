import { standardSample } from "../../../sample.ts";
import { inputReaderTests } from "./fuzz.suite.ts";

inputReaderTests(standardSample);
