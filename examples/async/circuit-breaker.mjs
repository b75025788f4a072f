// cockatiel: two requests call an API through a retry policy and a shared circuit breaker.
import assert from "node:assert/strict";
import { CircuitState, ConsecutiveBreaker, ConstantBackoff, circuitBreaker, handleAll, retry, wrap } from "cockatiel";

class Mailer {
  sent = [];
  send(user) {
    this.sent.push(user);
  }
}

const users = ["ann", "bob"];

/** Sends a mail to each user. Returns the highest number of trial calls that were in progress at once. */
async function app({ mailer }) {
  const breaker = circuitBreaker(handleAll, { halfOpenAfter: 100, breaker: new ConsecutiveBreaker(1) });
  const policy = wrap(retry(handleAll, { maxAttempts: 2, backoff: new ConstantBackoff(100) }), breaker);
  let trials = 0;
  let maxTrials = 0;
  async function send(user) {
    const isTrial = breaker.state !== CircuitState.Closed;
    if (isTrial) maxTrials = Math.max(maxTrials, ++trials);
    try {
      await mailer.send(user);
    } finally {
      if (isTrial) trials--;
    }
  }
  await Promise.allSettled(users.map((user) => policy.execute(() => send(user))));
  return maxTrials;
}

const system = { stores: { mailer: new Mailer() }, nodes: { app }, faults: { fail: 2 } };

/** Holds: the retries outlast two failures, although the open breaker rejects some attempts. */
export const atLeastOnce = {
  ...system,
  atEnd: ({ mailer }) => users.every((user) => mailer.sent.includes(user)),
};

/** Fails: a call can fail after it has taken effect, and the retry repeats it. */
export const atMostOnce = {
  ...system,
  always: ({ mailer }) => {
    assert(new Set(mailer.sent).size === mailer.sent.length, "a mail is sent twice");
  },
};

/** Holds: while the breaker is not closed, it lets one trial call through at a time. */
export const oneTrial = { ...system, atEnd: ({ app: maxTrials }) => maxTrials <= 1 };

/** Fails: a slow call from before the breaker opened fails during a trial and opens it again, which allows a second trial. */
export const oneTrialWithSlowCalls = { ...oneTrial, faults: { fail: 2, late: 2 } };
