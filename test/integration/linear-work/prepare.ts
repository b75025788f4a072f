/** Runs everything that precedes the search: parsing, lowering, compiling and preparing the properties. */

import { Supervisor } from "../../../src/base/support/index.ts";
import { checkModel } from "../../../src/checker/driver/search/check-model.ts";
import { createMachine } from "../../../src/checker/interpreter/index.ts";
import { unverifiedModelIn } from "../../fuzz/soundness/examine.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { usualRequest } from "../../unit/checker/search/liveness/check.ts";

export async function prepare(text: string): Promise<void> {
  await checkModel(
    createMachine(unverifiedModelIn(text)),
    { ...usualRequest, maxStates: 2 },
    new Supervisor(createFakeHost(new Map())),
  );
}
