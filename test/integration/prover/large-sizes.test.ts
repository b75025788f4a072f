/** Claims that fail only at a size that no search reaches, so that the induction alone must leave them open. */
import { expect, it } from "vitest";
import { induce } from "../../../src/prover/induction/index.ts";
import { closeSolverAfterAll, proofJob, solve } from "./support.ts";

closeSolverAfterAll();

const tank = (axiom: string, level: string): string => `state x: 0..N = 0
action fill when x < N { x += 1 }
satisfies Tank with { level = ${level} }
theory Tank
state level: Int
${axiom}`;

const keys = (start: string): string => `type Key = 1..80
state flag: Bool = False
action build {
  ${start}
  insert max(N, 1) into keys
  keys := keys ∩ Key
  let table«|: Map<Key, Bool>» = { k: True for k in keys }
  flag := table[1]
}`;

const dispatch = (first: string): string => `message Fast from Boss to Worker
message Slow from Boss to Worker
network unordered capacity 1 each overflow block carries Fast
network unordered capacity 1 each overflow «bound|block» carries Slow
process Worker as w[1..N] {
  shared hot: Bool = False
  action heat when N > 80 { hot := True }
  on Fast { }
  on Slow { }
}
process Boss as boss { action dispatch { for p in Worker { if p.hot { ${first} } else { send Slow to p } } } }`;

const lookUp = `state found: Bool = False
action lookUp { found := [True][if N > 80 then «2|1» else 1] }`;

const counted = (limit: string): string => `state x: 0..N = 0
action fill when x < N { x += 1 }
ghost fills: 0..${limit} = 0
after fill { fills += 1 }
lemma Counted: fills = x`;

const clear = `state x: 0..1 = 0
action clear { for i in 1..2 { x := 0 } }
loop invariant Small in clear for i: «N ≤ 80|i ≥ 1»
constraint N ≤ 80`;

/** `«a|b»` is `a` in the wrong model, and `b` in the right one. The claim is `Claim`, or else `noModelError`. */
const cases: Readonly<Record<string, string>> = {
  "`old` in the mapping for a step axiom": tank("step axiom Claim: level «≤ 0|≥ 0»", "x - old(x)"),
  "a mapping that leaves its type": tank("axiom Claim: level ≥ 0", "«x|min(x, 80)»").replace("Int", "0..80"),
  "a `var` that starts with a declared type": keys("var keys = Key"),
  "a `var` that gets a declared type later": keys("var keys = {}; keys := Key"),
  "a loop that one network blocks and another cuts": dispatch("send Fast to p"),
  "a loop that `require` blocks and a network cuts": dispatch("require False"),
  "`enabled` of an action that fails": `${lookUp}\ninvariant Claim: enabled(lookUp)`,
  "`enabled` that fails outside the constraints": `${lookUp}\nconstraint N ≤ 80\ninvariant Claim: enabled(lookUp)`,
  "`enabled` that fails in a constraint": `${lookUp}\nconstraint «enabled(lookUp) ∧ |»N ≤ 80`,
  "a ghost that overflows under `enabled` in a constraint": `${counted("80")}
define canFill = «enabled(fill)|x < 80»
constraint canFill
invariant Claim: x ≤ 80`,
  "a ghost that overflows under `enabled` in a guard": `${counted("«80|N»")}
state isLate: Bool = False
action notice when x ≥ «80|N» ∧ enabled(fill) { isLate := True }
invariant Claim: ¬isLate`,
  "a ghost that overflows under `enabled` outside the constraints": `${counted("«80|N»")}
constraint x < 80
invariant Claim: enabled(fill) → x < «80|N»`,
  "a loop invariant that fails under `enabled`": `${clear}\ninvariant Claim: enabled(clear)`,
  "a loop invariant that fails under two `enabled`": `${clear}
action wait when enabled(clear) { }
invariant Claim: enabled(wait)`,
  "maps with different keys": `state a: Map<1..N, Bool> = { i: False for i in 1..N }
state b: Map<1..«min(N, 80)|N», Bool> = { i: False for i in 1..«min(N, 80)|N» }
invariant Claim: a = b`,
  "a quorum with votes from outside the whole": `type Voter = 1..N
state votes: Set<0..N> = {}
action vote when N > 80 { votes := {0} }
invariant Claim: votes = {0} → «|¬»isQuorum(votes, {1})`,
  "the initial value of a timer": `process Node as node { durable timer lease: 0..N = N }
invariant Claim: node.lease ≠ Some(«81|N + 1»)`,
  "a `who` that names a whole type": `process Node as n[1..N] ordered { durable x: Bool = False }
fault crash { who: «Node|{n1, n2}» }
invariant Claim: ∀ p ∈ Node: index(p) > 80 → up(p)`,
  "a reply to a sender that cannot receive it": `message Ask from Client | Admin to Server
message Done from Server to Client«| | Admin»
network set
process Client as client { on Done { } }
process Admin as admin { action ask when N > 80 { send Ask to server }«| on Done { }» }
process Server as server { on Ask { reply Done } }`,
};

it.each(Object.entries(cases))("%s", async (_, text) => {
  const claim = text.includes("Claim") ? "Claim" : "noModelError";
  const statusOf = async (choice: string): Promise<string | undefined> => {
    const model = `model M\nparam N = 2\n${text.replace(/«(.*?)\|(.*?)»/g, choice)}`;
    const job = proofJob(model, { only: [claim] });
    expect(job.model.sizes!.parameters[0]!.kind).toBe("arbitrary");
    const request = { ...job, actions: undefined, claims: [claim], seed: 0, effort: 0.1, isQuick: true };
    const { claims } = await induce(request, { solve, instantiate: () => undefined });
    return claims.find(({ name }) => name === claim)?.status;
  };
  expect([await statusOf("$1"), await statusOf("$2")]).toEqual([
    expect.stringMatching(/unknown|unsupported|depends/),
    "proved",
  ]);
});
