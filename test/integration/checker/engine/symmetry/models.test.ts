import { standardSample } from "../../../../sample.ts";
import { symmetricModelTests } from "./models.suite.ts";

symmetricModelTests(standardSample);
