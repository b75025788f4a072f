/** The scope of a proof states every setting that narrows a fault. */
import { expect, it } from "vitest";
import { type FaultSetting, settingsOfFaults } from "../../../src/language/ir/program/settings.ts";
import { scopeOf } from "../../../src/output/report/prover/scope.ts";
import { proofJob } from "./support.ts";

const faultsOf = (faults: string): readonly string[] =>
  scopeOf(
    proofJob(`model M
param N = 2
message Ask from Client to Server
message Grant from Server to Client
message Deny from Server to Client
message Gossip from Server to Server
network fifo capacity 2
process Client as c[1..N] ordered {
  durable timer wait: 0..1
  action ask(p in Server) { send Ask to p; start wait }
  on Grant { }
  on Deny { }
}
process Server as s[1..N] ordered {
  durable timer lease: 0..1
  on Ask { if lease = None { reply Grant; start lease; broadcast Gossip } else { reply Deny } }
  on Gossip { }
}
${faults}
invariant Trivial: True`),
  ).faults;

function valuesOf(kind: string, setting: FaultSetting): readonly string[] {
  if (setting === "of" && (kind === "loss" || kind === "duplication")) return ["{Ask}", "{Ask, Deny}"];
  if (setting === "atOnce" && kind === "partition") return ["0", "1"];
  if (setting === "total" || setting === "atOnce") return ["0", "2", "3", "N"];
  if (setting === "of") return ["{Server}"];
  if (setting === "who") return ["{s1}", "{s2}", "{s1, s2}", "Server"];
  if (setting === "restart") return ["False"];
  if (setting === "partial") return ["True"];
  if (setting === "forges") return ["{}", "{Grant}", "{Grant, Deny}"];
  if (setting === "dropsReplies") return ["{Grant}", "{Grant, Deny}"];
  throw new Error(`add values for ${kind}.${setting}`);
}

// Nothing is proved of a model with an attacker.
it.each(Object.entries(settingsOfFaults).filter(([kind]) => kind !== "attacker"))(
  "states a different scope for each setting of `fault %s`",
  (kind, settings) => {
    for (const setting of settings) {
      const budget = setting === "dropsReplies" ? ["total: 1"] : [];
      const lists = [budget, ...valuesOf(kind, setting).map((value) => [...budget, `${setting}: ${value}`])];
      const scopes = lists.map((list) => faultsOf(`fault ${kind} { ${list.join(", ")} }`).join());
      expect(scopes).toEqual([...new Set(scopes)]);
    }
  },
);

it.each([
  [
    "fault byzantine { who: {s1}, forges: {Deny} }",
    "the Byzantine processes {s1} (forging only Deny, never sends Grant or Gossip)",
  ],
  ["fault crash { who: {Server, c1} }", "any number of crashes of Server, c1"],
  ["fault crash { restart: False }\nfault restart\nfault partition", "any number of crashes (without restart)"],
])("describes `%s`", (faults, text) => {
  expect(faultsOf(faults)[0]).toBe(text);
});

it("fixes the number of members if `who` names one that does not exist yet", () => {
  const model = "model M param N = 2 process Node as n[1..N] ordered { } fault crash { who: {n40} } invariant I: True";
  expect(scopeOf(proofJob(model))).toMatchObject({ arbitrary: [], fixed: [{ name: "N", value: "2" }] });
});
