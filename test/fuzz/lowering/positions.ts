/**
 * Models that have one unusual expression in one position: an expression that needs more than a state, such as `old` or
 * `enabled`, or that has no value or no complete type.
 */
const lines = (text: string): readonly string[] => text.trim().split(/\n\s*/);

/** Declarations with `$` in place of a condition. Those that start with `Node:` go into that process. */
const positions = lines(`
  param Z = $
  param Z = [$] invariant I: Z[1]
  assume $
  type Z = 0..(if $ then 1 else 2)
  state z: Bool = $
  state z: Bool in {$}
  ghost z: Bool = $
  initially $
  constraint $
  terminal when $
  invariant I: $
  invariant I: [$][1]
  invariant I: canReach($)
  step invariant I: old($)
  reachable I: $
  property I: always ($)
  property I: always [$][1]
  property I: forall z in {$}: eventually z
  property I: if $ then eventually x else always x
  property I: eventually taken(Node[if $ then 1 else 2].work)
  define z(b: Bool, i: 0..1): Bool = if i = 0 then b else z($, 0) property I: always z(x, 1)
  action z when $ { }
  urgent action z when $ { }
  action z bound $ { }
  action z(b in {$}) { } fair weak z for each b property I: eventually x
  ghost g: Bool = False action z { g := $ }
  ghost g: Bool = False after flip { g := $ }
  action z { assert $, "z" }
  action z { for i in 1..2 { x := True } } loop invariant I in z for i: $
  fair weak flip when $
  fault crash { restart: $ }
  fault byzantine { who: if $ then {n1} else {n2} }
  satisfies Claims with { b = $ }
  satisfies Claims for (z in {$}) with { b = z }
  refines Abstract with { b = $ }
  refines Abstract with { b = x, Flag = $ }
  object Z { state b: Bool = $ op get(): Bool { return b } } history h: Z by Node invariant I: linearizable(h)
  run z { expect $ }
  action z(b in Bool) { } run r { z($) }
  Node: volatile z: Bool = $
  Node: on restart { y := $ }
  Node: on round when $ { }
  Node: on round (if $ then 0 else 1) { }
  Node: on Ping when $ { }
  Node: procedure z() { y := $ } action a { z() }
  Node: task z { step a when $ { } }`);

const conditions = lines(`
  x
  old(x)
  (eventually x)
  canReach(x)
  taken(flip)
  enabled(flip)
  enabled(z)
  enabled(tick)
  sent(Ping)
  inFlight(Ping)
  inbox(Beat)[n1] = None
  round = 0
  self = n1
  n1.up
  n1.y
  expired(n1.lease)
  n1 in correct(Node)
  partitioned(n1, n2)
  fresh(Key) in Key
  None.value
  (forall e in {}: e.a)
  (exists e in Int: e = 0)
  1 div 0 = 0`);

function modelWith(declaration: string, shared: string): string {
  const [own, global] = declaration.startsWith("Node:") ? [declaration.slice(5), ""] : ["", declaration];
  return `model Positions
type Key = symmetric k[1..2]
message Ping
message Beat
network set carries Ping
network synchronous rounds 1 carries Beat
state x: Bool = False
action flip { x := not x }
process Node as n[1..2] ordered {
  shared y: Bool = False
  durable timer lease: 0..1
  action work { broadcast Ping; start lease }
  ${own}
}
${global}
${shared}
fault restart { total: 1 }
${global.includes("Claims") ? "theory Claims state b: Bool axiom Safe: b or True axiom Live: eventually b" : ""}
${global.includes("Abstract") ? "model Abstract param Flag = True state b: Bool in Bool action flip { b := not b }" : ""}
`;
}

/** Each condition in each position, both directly and through a define. */
export const placedExpressions: readonly { readonly name: string; readonly text: string }[] = positions.flatMap(
  (position) =>
    conditions.flatMap((condition) => [
      { name: `${condition} in ${position}`, text: modelWith(position.replace("$", condition), "") },
      {
        name: `defined ${condition} in ${position}`,
        text: modelWith(position.replace("$", "named"), `define named = ${condition}`),
      },
    ]),
);

/** Each position with a constant, which is valid everywhere. */
export const validPositions: readonly string[] = positions.map((position) =>
  modelWith(position.replace("$", "True"), ""),
);
