/**
 * Generates models in which a variable of a random type takes a few values, and uses them in quantified formulas,
 * fairness, messages and refinements.
 */
import { check } from "../../unit/checker/search/liveness/check.ts";
import { type Dice, rolled } from "../soundness/dice.ts";
import { anyExtent, arranged, levelType, narrowest, someFamily, widest } from "./shapes.ts";

function writeModel(dice: Dice) {
  const types = [levelType];
  const family = someFamily(dice, dice.one([0, 1, 1, 2]), types);
  const [narrow, wide] = [family(narrowest), family(widest)];
  const values = arranged.Set([1, 2, 3, 4].map(() => narrow.draw(dice))).map(narrow.write);
  const names = values.map((_value, at) => `value${at}`);
  const declared = (type: string) => [
    ...types,
    `type Item = ${type}`,
    ...values.map((value, at) => `define value${at}: Item = ${value}`),
    `state it: Item = value0`,
  ];
  const [one, other] = [dice.one(names), dice.one(names)];
  const isFew = narrow.size <= 20 && !/Set|Seq|Bag|Map/.test(narrow.text + types);
  const claims: (readonly [text: string, holds: boolean])[] = [
    ["refines Copy with { it = it }", true],
    [`refines Lame with { ${dice.one(["", "Item = Item, "])}it = it }`, one === other],
    [`invariant Told: forall v in {${names}}, p in Node: sent(Tell { it: v } from p) <=> (p, v) in told`, true],
    [`invariant Untold: not sent(Tell { it: ${one}, n: 7 } from n2 to n1)`, false],
    [
      "invariant Heard: forall p in Node: (exists n in Count: sent(Tell { n } to p) and n > 0) <=> (exists t in told: t.0 != p)",
      true,
    ],
  ];
  if (isFew)
    claims.push(
      [
        `property Each: forall v in Item, b in Bool, p in Node: v in {${names}} <=> always eventually (it, mark) = (v, (b, p))`,
        true,
      ],
      [`property Never: forall v in Item: always (it = v => v != ${one})`, false],
    );
  const text = [
    "model Values",
    ...declared(narrow.text),
    `type Count = 0..${dice.one([7, 300])}`,
    "state told: Set<(Node, Item), 2> = {}",
    `message Tell { it: Item, n: Count } network set ${dice.one(["", "capacity 2", "capacity 2 each"])}`,
    "process Node as n[1..2] ordered { action tell when len(told) < 2 { insert (self, it) into told; broadcast Tell { it, n: 7 } }",
    `  action set(v in {${names}}, b in Bool) { it := v; mark := (b, self) } }`,
    "state mark: (Bool, Node) = (False, n1)",
    ...(isFew ? [`fair ${dice.one(["weak", "strong"])} set for each ${dice.one(["v, b", "b, v"])}`] : []),
    ...claims.map(([claim]) => claim),
    ...["Copy", "Lame"].flatMap((name) => [
      `model ${name}`,
      ...declared(wide.text),
      `action set(v in {${names}}) ${name === "Lame" ? `when it != ${one} or v != ${other}` : ""} { it := v }`,
    ]),
  ].join("\n");
  return { text, claims, post: writePost(dice, declared(narrow.text), names), jobs: writeJobs(dice) };
}

/**
 * A model with a fairness group of two actions, whose parameters have different types. It must finish only if some job
 * cannot be retried.
 */
function writeJobs(dice: Dice): { readonly text: string; readonly verdict: string } {
  const types = [levelType];
  const family = someFamily(dice, dice.one([1, 2]), types);
  const [narrow, other] = [family(narrowest), family(anyExtent(dice))];
  if (other.size > 20 || /Set|Seq|Bag|Map/.test(other.text + types)) return writeJobs(dice);
  const [finished, retried] = dice.chance(70) ? [narrow, other] : [other, narrow];
  const text = [
    "model Jobs",
    ...types,
    `type Finished = ${finished.text}`,
    `type Retried = ${retried.text}`,
    "state over: Bool = False",
    "state bit: Bool = False",
    "action finish(job in Finished) { over := True }",
    "action retry(job in Retried) { bit := not bit }",
    `fair ${dice.one(["weak", "strong"])} (${dice.one(["finish | retry", "retry | finish"])}) as Work for each job`,
    "fair weak retry for each job",
    "property Ends: eventually over",
  ].join("\n");
  return { text, verdict: finished.size > retried.size ? "holds" : "violated" };
}

/**
 * A model with up to three messages in flight, whose value is stored between two wide fields. The expected state count
 * is the number of bags or sequences of messages.
 */
function writePost(dice: Dice, declarations: readonly string[], names: readonly string[]) {
  const discipline = dice.one(["unordered", "fifo"]);
  const each = dice.one(["", "each"]);
  const filler = () => `0..${2 ** dice.one([1, 16, 30, 40]) - 1}`;
  const text = [
    "model Post",
    ...declarations,
    `message Letter { before: ${filler()}, it: Item, after: ${filler()} } from Sender to Receiver`,
    "message Card from Sender to Receiver",
    `network ${discipline} capacity 3 ${each} overflow block`,
    `process Sender as sender { action post(v in {${names}}) { send Letter { before: 1, it: v, after: 1 } to receiver }`,
    "  action greet { send Card to receiver } }",
    "process Receiver as receiver { on Letter { } on Card { } }",
  ].join("\n");
  const n = names.length + 1;
  if (discipline === "fifo") return { text, states: 1 + n + n ** 2 + n ** 3 };
  const bags = (kinds: number) => ((kinds + 1) * (kinds + 2) * (kinds + 3)) / 6;
  // On an unordered network, `each` limits the two message types separately.
  return { text, states: each ? bags(n - 1) * bags(1) : bags(n) };
}

export async function fuzzEachValue(seed: number, run: number, print = false) {
  const { text, claims, post, jobs } = rolled(writeModel, seed, run);
  if (print) console.log(`${text}\n${post.text}\n${jobs.text}`);
  const request = { engine: run % 4 === 3 ? "interpreter" : "compiled", maxMemory: 2 ** 27, audit: "off" } as const;
  const { states } = (await check(post.text, request)).verdict.statistics;
  if (states !== post.states)
    return { differences: [`${states} states, not ${post.states}`], shrunk: async () => post.text };
  const ends = (await check(jobs.text, request)).verdict.properties[0]?.verdict;
  if (ends !== jobs.verdict) return { differences: [`Ends: ${ends} found`], shrunk: async () => jobs.text };
  const { verdict } = await check(text, request);
  const differences = claims.flatMap(([claim, holds]) => {
    const found = verdict.properties.find(({ name }) => name === claim.split(/\W/)[1])?.verdict;
    return found === (holds ? "holds" : "violated") ? [] : [`${claim}: ${found} found`];
  });
  return differences.length === 0 ? undefined : { differences, shrunk: async () => text };
}
