/** Finds the transactions and the waits in a trace with statements, as intervals on the lanes of their first steps. */
import type { TraceCall } from "../../../explore/index.ts";
import type { ShownStep } from "../../report/explore/index.ts";
import type { OperationData } from "../run/data.ts";

interface Span {
  readonly data: OperationData;
  readonly call: TraceCall;
  end?: number;
  /** The step at which the node has lost the connection. The span goes on if a later step shows the server noticing it. */
  lostAt?: number;
}

/** `lanes` has the lane of each step. */
export function statementSpans(
  steps: readonly ShownStep[],
  lanes: readonly (string | undefined)[],
): readonly OperationData[] {
  const spans: Span[] = [];
  const open = new Set<Span>();
  /** The lane of each session's latest statement, by server and session. */
  const sessionLanes = new Map<string, string>();
  function close(number: number, isEnded: (span: Span) => boolean): void {
    for (const span of [...open].filter(isEnded)) {
      span.end = number;
      open.delete(span);
    }
  }
  const unfolded = steps.flatMap((step, at) => (step.folded ?? [step]).map((one) => [at, one] as const));
  for (const [at, { actor, event }] of unfolded) {
    const number = at + 1;
    if (event.kind === "outage") close(number, ({ call }) => call.to === actor);
    if (event.kind === "crash") for (const span of open) if (span.call.from === actor) span.lostAt ??= number;
    if (!("call" in event) || !event.call.statement) continue;
    const { call } = event;
    const { connection, session } = event.call.statement;
    const isSame = (span: Span) => span.call.statement!.connection === connection;
    if (event.kind === "fail") for (const span of open) if (isSame(span)) span.lostAt ??= number;
    if (event.kind !== "arrive" || call.method === "receive") continue;
    const { isBlocked, isPaused, inTransaction, waitsFor } = event.result!;
    const client = lanes[at]!;
    const begin = (data: Pick<OperationData, "kind" | "text" | "waitsFor">) => {
      spans.push({ data: { ...data, client, begin: number }, call });
      open.add(spans.at(-1)!);
    };
    close(number, (span) => isSame(span) && (span.data.kind === "wait" || !inTransaction));
    // A statement in an idle stretch has no lane, so it can only end a span.
    if (steps[at]!.folded) continue;
    sessionLanes.set(`${call.to} ${session}`, client);
    if (inTransaction && ![...open].some(isSame)) begin({ kind: "transaction", text: `transaction of ${session}` });
    if (!isBlocked || isPaused) continue;
    const holders = waitsFor.flatMap((holder) => sessionLanes.get(`${call.to} ${holder}`) ?? []);
    begin({
      kind: "wait",
      text: holders.length > 0 ? `waits for ${holders.join(" and ")}` : "waits",
      waitsFor: holders,
    });
  }
  return spans.map(({ data, end, lostAt }) => ({ ...data, end: end ?? lostAt }));
}
