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

const commands = [
  ["check", selectJobs],
  ["prove", selectProofs],
];

it.each(commands)("%s reports an error in a theory once, although a model uses the theory too", (_, select) => {
  const { diagnostics } = select(path, libraryOf([{ path, text }]), options);
  expect(diagnostics.filter(({ span }) => span?.start === text.indexOf("MaxTerm"))).toHaveLength(1);
});

it.each(commands)("%s reports each value for which the assumption of a theory is false", (_, select) => {
  const models = [0, -1, 0].map(
    (size, at) => `model M${at}
state x: 0..3 = 0
invariant I: x < Size
check default { Size = ${size} } expect holds`,
  );
  const text = ["theory T\nparam Size = 1\nassume Size > 0", ...models].join("\n");
  const { diagnostics } = select(path, libraryOf([{ path, text }]), options);
  expect(diagnostics.map(({ found }) => found)).toEqual(["Size = 0", "Size = -1"]);
});
