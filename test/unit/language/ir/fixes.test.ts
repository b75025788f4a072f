/** Tests automatic fixes: applying them to a text with typos must restore the intended text. */
import { expect, it } from "vitest";
import { applyEdits } from "../../../../src/base/source/index.ts";
import { jobsOf } from "../../../../src/runs/jobs.ts";

const right = `model Fixes
// a note
param Most = 2
message Ping { level: 0..Most } from Node to Node
process Node as n[1..2] {
  durable count: 0..Most = 0
  volatile peer: Option<Node> = None
  durable busy: Bool = False
  action work when ¬busy ∧ count != len(Node) {
    let rest = count mod 2
    count += 1
    if rest = 0 { busy := True } else if rest = 1 { broadcast Ping { level: rest } }
  }
  on Ping from other { peer := Some(other); count := msg.level }
}
fault crash { total: 1 }
fair weak Node.work
invariant Small: forall p in Node: p.count <= Most
check default { Most = 3, crash.total = 0 } checks Small expect holds
run once { n1.work }
`;

function errorsOf(text: string) {
  const found = jobsOf("a.spec", {}, { kind: () => "file", read: () => Buffer.from(text), packageFolder: "." });
  return "diagnostics" in found ? found.diagnostics : [];
}

it.each([
  ["// a note", "/* a note */"],
  ["// a note", "# a note"],
  ["param", "const"],
  ["Most = 2", "Most = 2;"],
  ["to Node", "to Nod"],
  ["> = None", ">= null"],
  ["Bool = False", "boolean := false"],
  ["volatile peer", "var peer"],
  ["action", "acton"],
  ["¬busy ∧ count != len", "!busy && cuont <> size"],
  ["let rest = count mod 2", "let rest := count%2"],
  ["count += 1", "count++"],
  ["rest = 0 { busy :=", "rest == 0 { busy' ="],
  ["else if", "elif"],
  ["Ping { level: rest } }\n  }", "Pnig { levl: rest } }"],
  ["Some(other); count := msg.level", "other; count = msg.levle"],
  ["crash { total", "crahs { totl"],
  ["Node.work", "Node.wrok"],
  ["forall p in Node: p.count", "all p in Node: p.cont"],
  ["Most = 3, crash.total = 0 } checks Small", "Mots = 3, crsh.total = 0 } checks Smal"],
  ["n1.work", "n1.wrk"],
])("%j is restored from %j", (meant, written) => {
  let text = right.replace(meant, written);
  expect(text).not.toBe(right);
  for (let round = 0; round < 6 && text !== right; round++)
    text = applyEdits(text, errorsOf(text).find(({ fix }) => fix)?.fix?.edits ?? []);
  expect(text).toBe(right);
});

it("offers no fix that would change the meaning", () => {
  expect(errorsOf(right.replace("mod", "^")).map(({ fix }) => fix)).toEqual([undefined]);
});

it.each([
  ["Some(other)", "Some(n[1])", "`Node[i]`"],
  ["process", "ordered process", "n[1..3] ordered"],
  ["count += 1", "count.add(1)", "no methods"],
])("gives a hint when %j is written as %j", (meant, written, hint) => {
  expect(errorsOf(right.replace(meant, written))[0]?.hint).toContain(hint);
});
