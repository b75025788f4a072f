/**
 * Resumes a search that started without extra room for duplicates. Such a search has the right states for as long as nothing
 * overflows. That is not so if a network needs marks, but then the code differs, which makes the search start again.
 */
import { hasExtraRoom, marksDuplicates, type Network } from "../../language/ir/index.ts";
import type { Verdict } from "../counterexample/index.ts";
import { featuresOf } from "../engine/index.ts";
import { createMachine, type Machine } from "../interpreter/index.ts";
import { type SearchStorage, savedAttempt } from "../search/index.ts";

export async function withSavedRoom(
  machine: Machine,
  storage: SearchStorage | undefined,
  search: (machine: Machine) => Promise<Verdict>,
): Promise<Verdict> {
  const { model } = machine;
  const saved = storage && savedAttempt(storage);
  if (!saved || featuresOf(saved.engineVersion).extraRoom) return search(machine);
  if (!model.networks.some(hasExtraRoom) || model.networks.some(marksDuplicates)) return search(machine);
  const networks = model.networks.map((one): Network => ({ ...one, extraCapacities: undefined }));
  const verdict = await search(createMachine({ ...model, networks }));
  if (!verdict.findings.some((one) => one.kind === "error" && one.failure.overflow)) return verdict;
  storage.clear("incompatible");
  return search(machine);
}
