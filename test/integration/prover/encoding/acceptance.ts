/** Finds out how much of a model the encoder accepts. */
import { readdirSync } from "node:fs";
import { System, Unsupported, withWorkLimit } from "../../../../src/prover/encoding/index.ts";
import { withTerms } from "../../../../src/prover/logic/index.ts";
import { subjectOf } from "../../../unit/prover/subject.ts";

export const bundledModels = ["models", "models/from-tla"].flatMap((folder) =>
  readdirSync(folder).flatMap((name) => (name.endsWith(".spec") ? `${folder}/${name}` : [])),
);

/** The constructs that block the initial state, a constraint or an action, and for each safety property the one that blocks it. */
export const acceptanceOf = (source: string) =>
  withTerms(async () => {
    const model = subjectOf(source).general;
    const blockerOf = (encode: (system: System) => unknown): string | undefined => {
      try {
        withWorkLimit(600_000, () => encode(new System(model)));
        return undefined;
      } catch (problem) {
        if (problem instanceof Unsupported) return problem.message;
        throw problem;
      }
    };
    const blockers = [
      blockerOf((system) => [system.wellTyped(system.anyState()), system.initial("ignore")]),
      blockerOf((system) => system.constraints(system.anyState())),
      ...model.actions.map((action) => blockerOf((system) => system.step(action, system.anyState(), "ignore"))),
    ];
    const properties = model.properties
      .filter(({ kind }) => kind !== "reachable")
      .map((one) => blockerOf((system) => system.holds(one, system.anyState(), system.anyState())));
    return { blockers: [...new Set(blockers.flatMap((one) => one ?? []))], properties };
  });
