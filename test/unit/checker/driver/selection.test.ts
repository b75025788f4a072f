/** Tests the diagnostics of selecting the checks and proofs of a file. */
import { expect, it } from "vitest";
import { selectJobs } from "../../../../src/checker/driver/index.ts";
import { selectProofs } from "../../../../src/prover/index.ts";
import { libraryOf } from "../../apps/lsp/language/files.ts";

const path = "terms.spec";
const text = `theory Terms
type Term = 0..MaxTerm

model Elections
state term: Term = 0
invariant Small: term < 5
`;
const options = { all: false, only: [], action: [], settings: [] };

it.each([
  ["check", selectJobs],
  ["prove", selectProofs],
])("%s reports an error in a theory once, although a model uses the theory too", (_, select) => {
  const { diagnostics } = select(path, libraryOf([{ path, text }]), options);
  expect(diagnostics.filter(({ span }) => span?.start === text.indexOf("MaxTerm"))).toHaveLength(1);
});
