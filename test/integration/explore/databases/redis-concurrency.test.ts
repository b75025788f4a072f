import { standardSample } from "../../../sample.ts";
import { redisConcurrencyTests } from "./redis-concurrency.suite.ts";

redisConcurrencyTests(standardSample);
