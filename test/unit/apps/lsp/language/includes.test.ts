/** The editor's queries on a model that includes another. */
import { describe, expect, test } from "vitest";
import { EditedFile } from "../../../../../src/apps/lsp/language/document.ts";
import { edited, libraryOf, opened, packaged } from "./files.ts";

const lock = {
  path: "lock.spec",
  text: `model Lock
param Clients = 1
type Phase = Idle | Holding
message Ask from Client to Server
network set
state grants: 0..Clients = 0
process Server as s[1..1] ordered {
  durable busy: Bool = False
  on Ask { if not busy { busy := True; grants += 1 } }
}
process Client as c[1..Clients] { action ask { send Ask to s1 } }
state phase: Phase = Idle
action take(n in 1..2) when phase = Idle { phase := Holding }
invariant Few: grants <= Clients
`,
};

const system = `use "./lock.spec"
model Inner
include Lock as L

model System
param Top = 2
include Lock as A with { Clients = Top, Client = User }
include Inner as B with { L.Clients = 1 }
process User as u[1..Top] { action ask { send A.Ask to A.s1 } }
state last: A.Phase = A.Idle
ghost taken: 0..2 = 0
after A.take { taken := n }
fault crash { of: A.Server, total: 1 }
fair weak A.take, A.Server
invariant Both: A.grants + B.L.grants <= 3 and (A.phase is A.Holding or not A.s1.busy or last = A.Idle)
check default { B.L.Clients = 1 } checks Both, A.Few expect holds
run once { A.take(1) }

model Changed from System
replace action A.take(n in 1..2) { A.phase := A.Holding }
remove A.Few because "it is not needed"
process A.Server { action rest { busy := False } }
`;

/** Opens the includer with the cursor at the `‸` of `place`. */
const at = (place: string, typed = place) => opened(system.replace(place.replace("‸", ""), typed), [lock]);

describe("an includer", () => {
  test("has no errors, and each of its names has a kind", () => {
    const { file } = opened(system, [lock]);
    expect(file.diagnostics().filter(({ severity }) => severity === "error")).toEqual([]);
    const unresolved = file.tokens().filter(({ kind }) => kind === "name");
    expect(unresolved.map(({ start, end }) => system.slice(start - 8, end))).toEqual([]);
    expect(file.outline()[1]!.children.slice(1, 3)).toMatchObject([
      { name: "A", detail: "include Lock as" },
      { name: "B", kind: "unit" },
    ]);
  });

  test.each([
    ["include ‸Lock as A", "model ‸Lock"],
    ["{ ‸Clients = Top", "param ‸Clients"],
    ["‸Client = User", "process ‸Client"],
    ["B.L.‸grants", "state ‸grants"],
    ["A.‸Ask", "message ‸Ask"],
    ["is A.‸Holding", "| ‸Holding"],
    ["A.s1.‸busy", "durable ‸busy"],
    ["taken := ‸n", "take(‸n"],
    ["B.L.‸Clients", "param ‸Clients"],
    ["Both, A.‸Few", "invariant ‸Few"],
  ])("goes from %s to the component's file", (place, target) => {
    const { file, at: offset } = at(place);
    const start = lock.text.indexOf(target.replace("‸", "")) + target.indexOf("‸");
    expect(file.definition(offset)).toMatchObject({ path: "lock.spec", start });
  });

  test("describes a component, and its variable with the bound parameter", () => {
    const [component, variable] = [at("‸A.grants"), at("A.‸grants")];
    expect(component.file.hover(component.at)?.code).toBe("include Lock as A with { Clients = Top, Client = User }");
    expect(variable.file.hover(variable.at)?.code).toBe("state grants: 0..Clients = 0  // 0..2");
  });

  test.each([
    ["A.grants", "A.‸", ["grants", "phase", "Holding", "Clients"], ["Top", "A.grants"]],
    ["B.L.grants", "B.L.‸", ["grants"], ["last"]],
    ["A.s1.busy", "A.s1.‸", ["busy"], ["grants"]],
    ["A.Ask", "A.‸", ["Ask"], ["grants"]],
    ["Clients = Top", "‸", ["Clients", "Phase", "Server"], ["grants", "Top"]],
  ])("completes %s", (place, typed, offered, omitted) => {
    const { file, at: offset } = opened(system, [lock]);
    file.diagnostics();
    const marked = system.replace(place, typed);
    file.update(marked.replace("‸", ""));
    const labels = file.completions(Math.max(offset, marked.indexOf("‸"))).items.map(({ label }) => label);
    expect(labels).toEqual(expect.arrayContaining(offered));
    expect(labels.filter((label) => omitted.includes(label))).toEqual([]);
  });
});

describe("a rename", () => {
  test.each([
    ["as ‸A", "A"],
    ["B.‸L.grants", "L"],
    ["A.‸grants", "grants"],
    ["{ ‸Clients = Top", "Clients"],
    ["‸Client = User", "Client"],
    ["Client = ‸User", "User"],
    ["is A.‸Holding", "Holding"],
    ["action A.‸take", "take"],
    ["A.s1.‸busy", "busy"],
    ["of: A.‸Server", "Server"],
    ["Both, A.‸Few", "Few"],
  ])("at %s changes that word in both files", (place, word) => {
    const { file, source, at: offset } = at(place);
    const result = file.rename(offset, "Fresh", [lock]);
    if ("refused" in result) throw new Error(result.refused);
    for (const one of [source, lock])
      expect(edited(one, result.edits)).toBe(one.text.replace(new RegExp(`\\b${word}\\b`, "g"), "Fresh"));
  });

  test("in the component's file reaches its includers", () => {
    const includer = { path: "system.spec", text: system.replace("lock.spec", "test.spec") };
    const { file, at: offset } = opened(lock.text.replace("state grants", "state ‸grants"), [includer]);
    expect(file.references(offset, [includer]).filter(({ path }) => path === includer.path)).toHaveLength(2);
    const result = file.rename(offset, "given", [includer]);
    expect("edits" in result && edited(includer, result.edits)).toBe(includer.text.replaceAll("grants", "given"));
  });

  test("is refused if a bound process would lack the field that the component reads", () => {
    const part = "model Part\nprocess P as p { durable up: Bool = True }\ninvariant Up: p.up\n";
    const whole = "model Whole\ninclude Part as X with { P = Q }\nprocess Q as q { durable ‸up: Bool = True }\n";
    const { file, at: offset } = opened(part + whole);
    expect(file.rename(offset, "alive", [])).toEqual({ refused: expect.stringContaining("would cause an error") });
  });
});

test("every name in the bundled system of components has a kind", () => {
  const source = packaged.find(({ path }) => path === "models/components/sign-up.spec")!;
  const tokens = new EditedFile(source, libraryOf([])).tokens().filter(({ kind }) => kind === "name");
  expect(tokens.map(({ start, end }) => source.text.slice(start - 12, end))).toEqual([]);
});
