import { standardSample } from "../../sample.ts";
import { requestTests } from "./requests.suite.ts";

requestTests(standardSample);
