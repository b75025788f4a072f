/** Planted bugs for the gateway. */

export const plantedBugs = {
  "a backend gets requests before it is healthy": {
    rule: "only ready backends get requests",
    edits: [["gateway.ts", 'upstream.status === "Ready"', 'upstream.status !== "Stopped"']],
    shows: "does not allow",
  },
  "a retry is applied again": {
    rule: "one effect per idempotency key",
    edits: [["store.ts", "last.sequence < sequence", "last.sequence <= sequence"]],
    shows: "store.effects",
    search: "keys",
    by: "both",
  },
  "the store forgets its keys in a crash": {
    rule: "the effect and its key are one atomic write",
    edits: [["store.ts", "turn.store({ [", "turn.update({ ["]],
    shows: "store.latest on disk",
  },
  "ids are reused after a crash": {
    rule: "a late reply must not answer another request",
    edits: [["gateway.ts", "issued: reserved", "issued: 0"]],
    shows: "starts, crashes after 1",
    search: "crash",
  },
  "a fallback is not marked": {
    rule: "fallbacks are marked",
    edits: [["gateway.ts", "isFallback: true", "isFallback: false"]],
    shows: "marked fallback",
    by: "both",
  },
  "retries ignore the budget": {
    rule: "retries must not sustain an overload",
    edits: [["gateway.ts", " || turn.state.tokens < RetryCost", ""]],
    shows: "gateway.tokens",
    search: "retries",
  },
  "the back-off has no jitter": {
    rule: "requests that failed together must not return together",
    edits: [["gateway.ts", "jitter * firstBackoff", "firstBackoff"]],
    shows: "the back-off is random",
    search: "retries",
  },
  "a retry goes to the backend that has just failed": {
    rule: "a retry avoids the last backend",
    edits: [["balancer.ts", "name !== request.failedAt", "name === request.failedAt"]],
    shows: "a retry avoids the one that failed",
    search: "retries",
  },
  "a late success closes an open breaker": {
    rule: "only the probe closes a breaker",
    edits: [["breaker.ts", "&& !isProbe) return", "&& !isProbe && !isOk) return"]],
    shows: "gateway.breaker",
    search: "breaker",
  },
  "a breaker stays open": {
    rule: "an open breaker becomes half open after its cooldown",
    edits: [["breaker.ts", 'turn.later({ type: "cooldown", backend, after: "cooldown" });', ""]],
    shows: "a timer runs for each",
    search: "breaker",
  },
  "a request fails instead of waiting for a cold start": {
    rule: "requests are held while a backend starts",
    edits: [["gateway.ts", 'status === "Starting"', 'status === "Ready"']],
    shows: "the effect of request is undone",
  },
  "a backend stops with requests in flight": {
    rule: "a backend is drained before it stops",
    edits: [["scaler.ts", "requestsAt(turn.state, name).length === 0", "requestsAt(turn.state, name).length >= 0"]],
    shows: "on window",
    search: "scaling",
  },
  "a backend with an open breaker counts as capacity": {
    rule: "a backend that fails its requests is replaced",
    edits: [["scaler.ts", '.filter(({ breaker }) => breaker === "Closed")', ""]],
    shows: "backends are too few",
    search: "replacement",
  },
  "the operator's instances run only under load": {
    rule: "the desired number of instances keeps running",
    edits: [["scaler.ts", "state.wanted, ", ""]],
    shows: "backends are too few",
    search: "instances",
  },
  "the desired number of instances is lost in a crash": {
    rule: "the desired number of instances keeps running",
    edits: [["gateway.ts", "turn.keep({ wanted", "turn.update({ wanted"]],
    shows: "gateway.wanted on disk",
    search: "instances",
  },
  "one user's entry admits every caller": {
    rule: "only allowed users may call",
    edits: [["gateway.ts", "entry === null || entry === user", "entry !== undefined"]],
    shows: "the policy does not admit",
    search: "access",
  },
  "revoking one user revokes every name": {
    rule: "only allowed users may call",
    edits: [["gateway.ts", "(entry) => entry !== user)", "(entry) => (user ? entry === null : entry !== null))"]],
    shows: "the code takes a step that the model does not allow",
    search: "two-users",
  },
  "at most one instance is kept running": {
    rule: "the desired number of instances keeps running",
    edits: [["scaler.ts", "state.wanted, ", "Math.min(state.wanted, 1), "]],
    shows: "backends are too few",
    search: "two-instances",
    by: "both",
  },
  "a full gateway gives its fallback to any caller": {
    rule: "only allowed users may call",
    edits: [
      ["gateway.ts", "if (!allowed.some(", "if (requests.length < turn.me.parameters.Capacity && !allowed.some("],
    ],
    shows: "the policy does not admit",
    search: "access",
  },
  "every failure is counted at the first backend": {
    rule: "counters per backend",
    edits: [["gateway.ts", 'current!.backend, "failed"', '"b1", "failed"']],
    shows: "gateway.counters",
    search: "retries",
  },
  "requests that were held together get the same operation": {
    rule: "concurrent requests do not interfere",
    edits: [
      [
        "gateway.ts",
        "id, session, sequence, operation }",
        "id, session, sequence, operation: turn.state.requests.at(-1)!.operation }",
      ],
    ],
    shows: "the operation of its own request",
    search: "shared-start",
  },
  "one request's timer ends the back-off of another": {
    rule: "concurrent requests do not interfere",
    edits: [["gateway.ts", "turn, key, {", "turn, turn.state.requests.find((one) => one.isBackingOff)!, {"]],
    shows: "back off for exactly one period",
    search: "shared-retries",
  },
  "requests of two sessions with the same number count as one": {
    edits: [["state.ts", ".session && ", ".session || "]],
    shows: "answers",
    search: "breaker",
  },
} as const;
