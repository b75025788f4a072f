/** Active health checks. Each check also says whether the backend should run, so a lost start or stop is repeated. */
import { type BackendName, type GatewayTurn, updateUpstream, upstreamOf } from "./state.ts";

export function checkHealth(turn: GatewayTurn, backend: BackendName): void {
  const { status, instance, missed } = upstreamOf(turn.state, backend);
  turn.action("check");
  turn.send({ type: "Check", to: backend, instance });
  turn.later({ type: "interval", backend, after: "interval" });
  if (status !== "Starting" && status !== "Ready") return;
  if (missed < turn.me.parameters.Threshold) updateUpstream(turn, backend, { missed: missed + 1 });
  else {
    turn.action("eject");
    updateUpstream(turn, backend, { status: "Ejected", missed: 0 });
  }
}

/** An answer from an earlier start is ignored, because a stop may be in flight behind it. */
export function markHealthy(turn: GatewayTurn, backend: BackendName, answered: number): void {
  const { status, instance } = upstreamOf(turn.state, backend);
  turn.action("on Healthy");
  if (answered === instance)
    updateUpstream(turn, backend, { status: status === "Draining" ? status : "Ready", missed: 0 });
}
