/** The circuit breaker of each backend: closed, open for a while after repeated failures, then half open for one probe. */
import {
  type GatewayTurn,
  type Request,
  requestsAt,
  type State,
  type Upstream,
  updateUpstream,
  upstreamOf,
} from "./state.ts";

export const admits = (state: State, { name, breaker }: Upstream): boolean =>
  breaker === "Closed" || (breaker === "HalfOpen" && !requestsAt(state, name).some(({ current }) => current!.isProbe));

/** Once the breaker has opened, only its probe counts: the result of an earlier attempt is out of date. */
export function recordResult(turn: GatewayTurn, { current }: Request, isOk: boolean): void {
  const { backend, isProbe } = current!;
  const { breaker, failures } = upstreamOf(turn.state, backend);
  if (breaker !== "Closed" && !isProbe) return;
  if (isOk) updateUpstream(turn, backend, { breaker: "Closed", failures: 0 });
  else if (!isProbe && failures + 1 < turn.me.parameters.Threshold)
    updateUpstream(turn, backend, { failures: failures + 1 });
  else {
    updateUpstream(turn, backend, { breaker: "Open", failures: 0 });
    turn.later({ type: "cooldown", backend, after: "cooldown" });
  }
}
