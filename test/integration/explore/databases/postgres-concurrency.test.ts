import { standardSample } from "../../../sample.ts";
import { concurrencyTests } from "./postgres-concurrency.suite.ts";

concurrencyTests(standardSample);
