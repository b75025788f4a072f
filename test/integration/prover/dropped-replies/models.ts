/** Writes random models of calls whose replies a crash drops. */
import { overflowClause } from "../../../fuzz/overflow-clause.ts";
import type { Dice } from "../../../fuzz/soundness/dice.ts";

export const disciplines = ["unordered", "fifo", "set"] as const;
export type Discipline = (typeof disciplines)[number];

/** The only property is false while a reply to an earlier incarnation is in flight. */
export function writeCalls(dice: Dice, discipline: Discipline): string {
  const isKept = discipline === "set";
  const capacity = `capacity ${dice.between(2, 3)}${overflowClause(dice.one(["error", "block", "bound", "drop"]))}`;
  // `Answer` is then both a reply and a request.
  const isConfirmed = discipline !== "fifo" && dice.chance(25);
  const callers = isConfirmed ? "{Client, Server}" : dice.one(["Client", "Client, who: {c1}", "{Client, Server}"]);
  const dropping = (kind: string) => {
    const total = dice.one(["total: 2, ", "total: Crashes, ", ...(isKept ? [] : ["", "total: 4, "])]);
    return `${kind} { of: ${callers}, ${total}dropsReplies: ${isConfirmed ? "{Answer, Confirm}" : "True"} }`;
  };
  const crashes = dice.one([
    [dropping("crash")],
    [dropping("restart")],
    [dropping("crash"), dropping("restart")],
    ["crash { total: 1 }", dropping("restart")],
  ]);
  const others = [
    "pause { total: 1 }",
    "partition { total: 1 }",
    "byzantine { of: Server }",
    ...(isKept ? [] : ["loss { total: 1 }", "duplication { total: 1 }"]),
  ];
  return `model Calls
param Clients = ${dice.between(1, 2)}
param Crashes = ${dice.between(1, 2)}
network ${discipline} ${isKept ? "" : capacity}
message Ask from Client to Server
message Answer { ok: Bool } from Server to Client
${isConfirmed ? "message Confirm from Client to Server" : ""}
process Server as server {
  durable isOpen: Bool = True
  on Ask from p { ${dice.one(["reply Answer { ok: isOpen }", "send Answer { ok: True } to p"])}; isOpen := ¬isOpen }
  ${isConfirmed ? "on Confirm { isOpen := True }" : ""}
}
process Client as c[1..Clients] {
  volatile isWaiting: Bool = False
  action ask ${dice.one(["", "when ¬isWaiting"])} { isWaiting := True; send Ask to server }
  on Answer ${dice.one(["", "when isWaiting", "when msg.ok"])} { isWaiting := False${isConfirmed ? "; reply Confirm" : ""} }
  ${dice.chance(30) ? "on restart { send Ask to server }" : ""}
}
${[...crashes, ...dice.some(others, 20)].map((fault) => `fault ${fault}`).join("\n")}
invariant Current: ∀ p ∈ Client: inFlight(Answer to p) → inFlight(Answer { forIncarnation: incarnation(p) } to p)
`;
}
