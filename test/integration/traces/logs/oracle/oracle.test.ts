import { standardSample } from "../../../../sample.ts";
import { oracleTests } from "./oracle.suite.ts";

oracleTests(standardSample);
