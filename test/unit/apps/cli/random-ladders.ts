/**
 * Generates "ladder" models for fuzzing the CLI: a counter that counts up, and a condition that is false or undefined
 * at one value (the rung). The condition is placed anywhere that the language allows one, and the CLI is run with
 * random options. The expected exit code follows from whether the rung is reachable.
 */
import { main } from "../../../../src/apps/cli/main.ts";
import { type Dice, rolled } from "../../../fuzz/soundness/dice.ts";
import { createFakeHost } from "./fake-host.ts";

const [missed, open, deadlock, unsafe, notLive, asserted, warned, modelError] = [1, 3, 11, 12, 13, 14, 15, 75];

/** Declarations in which `@` marks the condition, each with the exit code if the condition is false. */
const contexts: readonly (readonly [string, number])[] = [
  ["invariant P: @", unsafe],
  ["step invariant P: @ and old(@)", unsafe],
  ["invariant P: forall p in Node: @", unsafe],
  ["define fine(n: Int) = @ invariant P: fine(x + 99)", unsafe],
  ["invariant P: canReach(x = Top) and @", unsafe],
  ["property P: always @", notLive],
  ["fair weak model property P: not @ leadsto False", notLive],
  ["possible P: (always @) and eventually x = Top", notLive],
  [
    "satisfies T with { Rung = 0..1, n = if @ then 1 else 2 } theory T type Rung state n: 1..2 axiom P: len(Rung) > n",
    unsafe,
  ],
  ["refines P with { fine = @ } model P state fine: Bool = True terminal when True", unsafe],
  ["refines P with { n = if @ then 0 else 2 } model P state n: 0..1 = 0 terminal when True", modelError],
  ["constraint @", 0],
  ["action try when @ and x > 99 { }", 0],
  ["action try when x > 99 or @ { require False }", 0],
  ["action try(n in 0..1) when @ and n > 1 { }", 0],
  ["action try(fine in {@}) { require False }", 0],
  ["action try bound @ { }", 0],
  ['action try { assert @, "so"; require False }', asserted],
  ["action try { let n: 0..1 = if @ then 1 else 2 }", modelError],
  ["type Boxed = Box(n: 0..1) | Empty action try { let box = Box(if @ then 1 else 2) }", modelError],
  ["define size(s: Set<0..1>) = len(s) action try when size({if @ then 1 else 2}) = 1 { }", modelError],
  ["define few: Set<0..1> = {if @ then 1 else 2} action try when few != {} { }", modelError],
  ["action try(q in Node) when (choose p in Node where p = q or not @) = q { }", modelError],
  [
    "process Other as other { action try { send Note { n: if @ then 0 else -1 } to climber; require False } }",
    modelError,
  ],
  [
    "process Other as other { volatile n: 0..1 in {0, if @ then 1 else 2} } fault restart { of: Other, total: 1 }",
    modelError,
  ],
  ["process Other as other { ghost n: 0..1 = 0 action try { n := if @ then 0 else 2 } }", modelError],
  ['process Other as other { on restart { assert @, "so" } } fault restart { of: Other }', asserted],
];

/** Conditions that are undefined when x = Rung, and true otherwise. */
const partial = [
  "1 div (x - Rung) < 2",
  "1 mod (x - Rung) < 2",
  "[True][min(1, abs(x - Rung))]",
  "(if x = Rung then None else Some(True)).value",
  "min({x} minus {Rung}) >= 0",
  "(choose one in {x} where one != Rung) = x",
  "{ key: 1 for key in 0..0 where x != Rung }[0] < 2",
  "index(Level[min(1, abs(x - Rung))]) = 1",
];

function writeLadder(dice: Dice) {
  const top = dice.one([2, 3, 5, 8, 8, 20]);
  const rung = dice.one([0, 1, top - 1, top, top, top + 1]);
  const hasValue = dice.chance(55);
  const isAtEnd = dice.chance(10);
  const [context, ifFalse] = isAtEnd ? ["terminal when @", deadlock] : dice.one(contexts);
  const isReached = (at: number) => (isAtEnd ? at === top : at <= top);
  const code = !isReached(rung) ? 0 : hasValue ? ifFalse : modelError;
  const wrong = isReached(rung) ? top + 1 : top;
  // The value of `Rung` in the file, extra declarations, the CLI arguments, and the acceptable exit codes.
  type Invocation = readonly [number, string, string, ...number[]];
  const invocations: Invocation[] = [
    [rung, "", dice.one(["", "--engine interpreter", "--symmetry auto", "--exact"]), code],
    [
      rung,
      "",
      `${dice.one(["--max-depth", "--max-states"])} 2`,
      open,
      ...(code > 0 || context.startsWith("constraint") ? [code] : []),
    ],
  ];
  if (code > 0 && /^(step )?invariant P: [@f]|^refines/.test(context))
    invocations.push([rung, "", "--simulate --walks 3", code]);
  if (!context.startsWith("refines"))
    invocations.push(
      [wrong, `check first { } expect holds check default { Rung = ${rung} } expect holds`, "", code],
      [wrong, `check first { Rung = ${rung} } expect holds check second { } expect holds`, "", code],
      [wrong, `check default { } expect holds check other { Rung = ${rung} } expect holds`, "--config other", code],
      [wrong, `check default { Rung = ${wrong} } expect holds`, `--set Rung=${rung}`, code],
    );
  if (hasValue && (isAtEnd || context.includes(" P:"))) {
    const [name, fails] = isAtEnd ? ["deadlock", "deadlocks"] : ["P", dice.one(["violates P", "violates Fine or P"])];
    const met = (isSo: boolean) => (isSo ? 0 : missed);
    const [counted, count] = [dice.one(["states", "transitions"]), top + dice.between(0, 2)];
    const members = [rung, rung + 1, rung + 2].filter((one) => one !== top - 1);
    const family = `check all for Rung in ${rung}..${rung + 2} where Rung != ${top - 1} { }`;
    invocations.push(
      [rung, "invariant Never: False", `--only Fine --only ${name}`, code],
      [rung, `invariant Never: False check default { } checks Fine, ${name} expect holds`, "", code],
      [
        rung,
        `check default { } checks Fine expect holds, ${counted} ${count}`,
        dice.one(["", "--all"]),
        met(count === top + 1),
      ],
      [rung, "check default { Rung = 99 } expect holds check other { } expect holds", "--all", met(code === 0)],
      [rung, `check default { } expect ${fails}`, "--all", met(code > 0)],
      [rung, `check default { } checks Fine, ${name} expect violates Fine`, "--all", missed],
      [wrong, `${family} expect ${fails}`, "--config all", met(members.every(isReached))],
      [wrong, `${family} expect holds`, "--config all", met(!members.some(isReached))],
    );
  }
  const [given, checks, options, ...codes] = dice.one(invocations);
  const text = [
    "model Ladder",
    `param Rung = ${given} param Half = ${top >> 1}`,
    dice.one([`param Top = 2 * Half + ${top % 2}`, `define Top = len(Node) + ${top - 3}`]),
    "type Level = level[1..2] ordered",
    "state x: 0..Top = 0",
    // Messages stay in flight, which forces the engine to grow its network capacity.
    `message Note { n: 0..${dice.one([20, 99_999])} } to Climber`,
    dice.one([
      "network set",
      "network unordered capacity 30",
      "network fifo capacity 30",
      ...(top < 8 || (top === 8 && !context.includes("send")) ? [""] : []),
    ]),
    "process Node as node[2..4] { }",
    "process Climber as climber { action climb when x < Top { x += 1; send Note { n: x } to self } on Note when False { } }",
    "invariant Fine: x <= Top",
    isAtEnd ? "" : "terminal when x = Top",
    checks,
    context.replaceAll("@", `(${hasValue ? "x != Rung" : dice.one(partial)})`),
  ].join("\n");
  return { text, options, codes };
}

export async function checkLadder(seed: number, run: number, print = false) {
  const { text, options, codes } = rolled(writeLadder, seed, run);
  const host = createFakeHost(new Map([["ladder.spec", text]]));
  const code = await main(`ladder.spec ${options}`.trim().split(" "), host);
  const transcript = `${text}\n$ check ladder.spec ${options}\n${host.written.map((line) => line.text).join("")}`;
  if (print) console.log(transcript);
  // A ladder has parts that never run, such as `on Note`. A warning about them can take the place only of a pass.
  if (codes.includes(code === warned && transcript.includes(" warning[") ? 0 : code)) return undefined;
  return {
    differences: [`${text.split("\n").at(-1)}: exit ${codes.join(" or ")} by definition, ${code} found`],
    shrunk: async () => transcript,
  };
}
