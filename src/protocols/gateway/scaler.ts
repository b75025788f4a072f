/** The auto-scaler. It scales up at once for the current load, and down only for the peak load of a whole window. */
import { type BackendName, type GatewayTurn, issueId, requestsAt, type Upstream, updateUpstream } from "./state.ts";

const withStatus = ({ state }: GatewayTurn, ...wanted: readonly Upstream["status"][]): readonly Upstream[] =>
  wanted.flatMap((one) => state.upstreams.filter(({ status }) => status === one));

/** The result does not depend on the current scale, so a constant load cannot cause oscillation. */
const desiredFor = ({ me: { parameters } }: GatewayTurn, load: number): number =>
  Math.max(parameters.MinScale, Math.ceil(load / parameters.Target));

/** Adds backends for the current load, preferring those that still run. An ejected backend is thus replaced. */
export function scaleUp(turn: GatewayTurn): void {
  const { requests, peak } = turn.state;
  if (requests.length > peak) turn.update({ peak: requests.length });
  const missing = Math.max(0, desiredFor(turn, requests.length) - withStatus(turn, "Ready", "Starting").length);
  for (const { name, status } of withStatus(turn, "Draining", "Stopped").slice(0, missing)) {
    turn.action(status === "Draining" ? "reinstate" : "launch");
    if (status === "Draining") updateUpstream(turn, name, { status: "Ready" });
    else {
      const instance = issueId(turn);
      updateUpstream(turn, name, { status: "Starting", instance });
      turn.send({ type: "Check", to: name, instance });
    }
  }
}

/** Ends a window, and removes the backends that it did not need. */
export function scaleDown(turn: GatewayTurn): void {
  const desired = desiredFor(turn, turn.state.peak);
  for (const { name, status } of withStatus(turn, "Ready", "Starting").slice(desired))
    if (status === "Starting") retire(turn, name);
    else {
      turn.action("drain");
      updateUpstream(turn, name, { status: "Draining" });
    }
  if (desired === 0) for (const { name } of withStatus(turn, "Ejected")) retire(turn, name);
  turn.update({ peak: turn.state.requests.length });
  turn.later({ type: "window", after: "window" });
}

/** A draining backend gets no new requests, and stops when its last one has ended. */
export function retireDrained(turn: GatewayTurn): void {
  for (const { name } of withStatus(turn, "Draining"))
    if (requestsAt(turn.state, name).length === 0) retire(turn, name);
}

/** The backend stops at its next health check. */
function retire(turn: GatewayTurn, backend: BackendName): void {
  turn.action("retire");
  updateUpstream(turn, backend, { status: "Stopped", instance: 0, missed: 0, breaker: "Closed", failures: 0 });
  turn.later({ type: "cooldown", backend, after: null });
}
