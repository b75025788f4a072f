import { standardSample } from "../../sample.ts";
import { pollingTests } from "./polling.suite.ts";

pollingTests(standardSample);
