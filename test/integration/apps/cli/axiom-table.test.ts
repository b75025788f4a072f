/** Tests that the axiom table reports what a check of its models would, or says what it leaves out. */
import { describe, expect, it } from "vitest";
import { runLine } from "./option-effects.ts";

const model = (max: number, rest = "", claim = "Small", file = "small"): string => `use "../spec/${file}.spec"
model M
param Max = ${max}
state x: 0..9 = 0
action up when x < Max { x += 1 }
terminal when True
satisfies ${claim} with { v = x }
${rest}
`;
const theories: Record<string, string> = {
  "spec/small.spec": "theory Small\nstate v: 0..9\naxiom Bounded: v < 3",
  "copy/small.spec": "theory Small\nstate v: 0..9\naxiom Bounded: v < 3",
  "spec/rising.spec": `use "small.spec"\ntheory Rising\nstate v: 0..9\nstep axiom Up: old(v) <= v\nsatisfies Small with { v = v }`,
  "spec/capped.spec": "theory Capped\nstate v: 0..9\naxiom Top: v > 5 => v = 6",
  "spec/resets.spec": "theory Resets\nstate v: 0..9\naxiom Back: v > 5 ⇝ v = 0",
};
const idle = "action idle when x = 9 { x := 0 }\n";
const own =
  "invariant Zero: x = 0\ncheck default { Max = 5 } expect violates Zero\ncheck ok {} checks Bounded expect holds";
const variant =
  "model V from M\ncheck default { Max = 5 } expect violates Bounded\ncheck fixed { Max = 4 } expect holds";
const models = {
  vacuous: model(2, "", "Resets", "resets"),
  repeated: model(2, "check default { Max = 5, Max = 1 } expect holds"),
  idle: model(2, idle),
  antecedent: model(2, "", "Capped", "capped"),
  inherits: model(5, "", "Rising", "rising"),
  inheritsSound: model(2, "", "Rising", "rising"),
  unexcused: model(5, own),
  excused: model(2, own),
  family: model(2, "check sizes for Max in 2..3 {} expect holds"),
  variant: model(2, variant),
  unlisted: model(5, "check default {} checks deadlock expect holds"),
  misspelled: model(5, "", "Smal"),
  unimported: model(5, "", "Small", "resets"),
  badKeyword: model(5).replace("satisfies", "satisfes"),
  stale: model(2, "check default {} expect violates Bounded"),
  known: model(5, "check default {} expect violates Bounded"),
  sizes: model(2, "check default {} expect holds\ncheck large { Max = 5 } expect holds"),
  trivial: model(2, "model V from M").replace("v = x", "v = 0"),
};

describe.each(["compiled", "interpreter"])("with the engine %s", (engine) => {
  it.each<[keyof typeof models, string, number, string]>([
    ["vacuous", "spec", 15, "holds vacuously"],
    ["vacuous", "spec --json", 15, "empty-implication"],
    ["repeated", "spec", 15, "no-effect"],
    ["antecedent", "spec", 15, "holds vacuously"],
    ["idle", "spec", 0, "✓ M"],
    ["inherits", "spec --all", 12, "M: violated in 3 steps"],
    ["inherits", "spec/rising.spec", 12, "M: violated in 3 steps"],
    ["inheritsSound", "spec --all", 0, "Bounded  ✓ M"],
    ["unexcused", "spec --all", 12, "M (ok): violated"],
    ["excused", "spec --all", 0, "✓ M (ok)"],
    ["excused", "spec --set Max=5", 12, "M (ok): violated"],
    ["family", "spec --all", 15, "every member of M (sizes)"],
    ["family", "spec --config sizes", 151, "is a family"],
    ["family", "spec --config sizes --set Max=3", 12, "M (sizes): violated"],
    ["variant", "spec --all", 12, "V (fixed): violated"],
    ["variant", "spec --config fixed", 12, "V (fixed): violated"],
    ["variant", "spec --config default", 15, "does not check V (default)"],
    ["unlisted", "spec --all", 15, "does not check Small in M"],
    ["inherits", "copy", 15, "does not check Small in M"],
    ["sizes", "copy", 15, "does not check Small in M"],
    ["sizes", "copy spec", 0, "✓ M"],
    ["sizes", "spec/capped.spec --models models", 151, "`--models` has no effect"],
    ["misspelled", "spec", 150, "Smal"],
    ["unimported", "spec/small.spec", 150, "Small"],
    ["badKeyword", "spec", 150, "satisfes"],
    ["stale", "spec", 1, "holds, but is expected to be violated"],
    ["known", "spec --set Max=2", 0, "✓ M"],
    ["known", "spec --set Max=2 --all", 1, "holds, but is expected to be violated"],
    ["sizes", "spec --all", 0, "left out: M (large): needs --all on the models\n"],
    ["sizes", "spec --all --json", 0, '"name": "the axioms in M (large)"'],
    ["trivial", "spec --all", 0, "M, V hold trivially"],
  ])("%s: %s exits with %i", async (name, line, exit, text) => {
    const result = await runLine(`${line} --engine ${engine}`, { ...theories, "models/m.spec": models[name] });
    expect([result.exit, result.output + result.errors]).toEqual([exit, expect.stringContaining(text)]);
  });
});
