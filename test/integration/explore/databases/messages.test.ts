import { standardSample } from "../../../sample.ts";
import { messageTests } from "./messages.suite.ts";

messageTests(standardSample);
