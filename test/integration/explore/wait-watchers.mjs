/** Observes whether other work can run during the call that a probe watches: in a real process, and in a node. */

/** Whether the call is still pending after many rounds of ticks and promise callbacks, and so needs the event loop. */
export async function yieldsReally(probe, argument) {
  let yields;
  await probe(async (call) => {
    let isPending = true;
    const result = Promise.resolve(call()).finally(() => (isPending = false));
    for (let round = 0; round < 1000 && isPending; round++) await new Promise((resolve) => process.nextTick(resolve));
    yields = isPending;
    return result;
  }, argument);
  return yields;
}

/** The methods of a node. Another node can call `isPending` while a first one calls `run`. */
export function serviceOf(probe, argument) {
  let isPending = false;
  const watch = (call) => {
    isPending = true;
    return Promise.resolve(call()).finally(() => (isPending = false));
  };
  return { run: async () => void (await probe(watch, argument)), isPending: () => isPending };
}
