/** The standard sample of the audit's generated models. */
import { standardSample } from "../../../sample.ts";
import { auditTests } from "./audit-generated.suite.ts";

auditTests(standardSample);
