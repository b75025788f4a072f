/** How a library call reports the warnings that it has collected. */

import {
  acceptedField,
  jsonWarning,
  openWarnings,
  type Warning,
  type WarningCollector,
} from "../output/report/index.ts";
import type { Diagnostic } from "./diagnostic.ts";

/** The `acceptedWarnings` property of a result. */
export interface WithAcceptedWarnings {
  /** The warnings that `// lockstep-ignore` comments accept, each with its reason. Absent if there are none. */
  readonly acceptedWarnings?: readonly (Diagnostic & { readonly reason: string })[];
}

export const acceptedProperty = (warnings: WarningCollector): WithAcceptedWarnings =>
  acceptedField(warnings.all) as WithAcceptedWarnings;

export const warningData = (warnings: readonly Warning[]): readonly Diagnostic[] =>
  openWarnings(warnings).map((warning) => jsonWarning(warning) as unknown as Diagnostic);
