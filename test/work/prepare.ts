/** Everything that happens before states are visited: reading, lowering, compiling, and what properties need. */
import { checkModel } from "../../src/checker/checker/check-model.ts";
import { createMachine } from "../../src/checker/interpreter/index.ts";
import { createFakeHost } from "../cli/fake-host.ts";
import { usualRequest } from "../liveness/check.ts";
import { modelIn } from "../soundness/examine.ts";

export async function prepare(text: string): Promise<void> {
  await checkModel(createMachine(modelIn(text)), { ...usualRequest, maxStates: 2 }, createFakeHost(new Map()));
}
