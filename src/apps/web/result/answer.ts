/** Answers that come from the worker, without flicker. */
import { useLayoutEffect, useState } from "preact/hooks";

/** Milliseconds for which the answer to an earlier question stays: most answers take far less. */
const patience = 200;

/** Asks again when `inputs` change. Nothing while it takes long, or if the worker is gone. */
export function useAnswer<Answer>(
  ask: () => Promise<Answer> | undefined,
  inputs: readonly unknown[],
): Answer | undefined {
  const [answer, setAnswer] = useState<Answer>();
  useLayoutEffect(() => {
    let isWanted = true;
    const timer = setTimeout(() => setAnswer(undefined), patience);
    const settle = (value?: Answer) => {
      clearTimeout(timer);
      if (isWanted) setAnswer(value);
    };
    Promise.resolve(ask()).then(settle, () => settle());
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, inputs);
  return answer;
}
