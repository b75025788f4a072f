/** Tests that every flag has an effect or a diagnostic, in the slower commands and modes. */
import { testCases } from "../integration/apps/cli/option-cases.ts";

testCases({ isSlow: true });
