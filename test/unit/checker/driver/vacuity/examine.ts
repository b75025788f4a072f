/** Checks a model with either engine and collects its vacuity warnings, with the advice of `--coverage`. */

import { positionAt } from "../../../../../src/base/source/index.ts";
import { Supervisor } from "../../../../../src/base/support/index.ts";
import { type Verdict, vacuityOf } from "../../../../../src/checker/counterexample/index.ts";
import type { SearchRequest } from "../../../../../src/checker/driver/request/request.ts";
import { checkModel } from "../../../../../src/checker/driver/search/check-model.ts";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import type { Model } from "../../../../../src/language/ir/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { createFakeHost } from "../../../apps/cli/fake-host.ts";

export interface Examined {
  readonly verdict: Verdict;
  /** Each is formatted as rule, line and message: `never-enabled 12 leave is never enabled`. */
  readonly warnings: readonly string[];
}

export async function examine(model: Model, request: Partial<SearchRequest> = {}): Promise<Examined> {
  const machine = createMachine(model);
  const host = createFakeHost(new Map());
  const asked: SearchRequest = {
    continue: false,
    deadlock: true,
    engine: "compiled",
    workers: 1,
    exact: false,
    ...request,
  };
  const verdict = await checkModel(machine, asked, new Supervisor(host));
  const warnings = vacuityOf(machine, verdict, true).warnings.map(({ rule, message, span }) => {
    const line = span ? positionAt(span.source, span.start).line : 0;
    return `${rule} ${line} ${message}`;
  });
  return { verdict, warnings };
}

/** Returns the warnings for a model. Throws if the two engines disagree. */
export async function warningsIn(text: string, request: Partial<SearchRequest> = {}): Promise<readonly string[]> {
  const model = modelIn(text);
  const compiled = await examine(model, request);
  const interpreted = await examine(model, { ...request, engine: "interpreter" });
  if (JSON.stringify(compiled.warnings) !== JSON.stringify(interpreted.warnings))
    throw new Error(`compiled: ${compiled.warnings.join("; ")}\ninterpreter: ${interpreted.warnings.join("; ")}`);
  return compiled.warnings;
}
