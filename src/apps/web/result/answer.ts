/** A hook for querying the worker without flicker. */
import { useLayoutEffect, useState } from "preact/hooks";

/** Milliseconds for which the previous answer stays visible. Most answers arrive much sooner. */
const staleAnswerMs = 200;

/**
 * Repeats the query when `inputs` change. Returns undefined while a query is slow, or if the worker has been
 * terminated.
 */
export function useAnswer<Answer>(
  ask: () => Promise<Answer> | undefined,
  inputs: readonly unknown[],
): Answer | undefined {
  const [answer, setAnswer] = useState<Answer>();
  useLayoutEffect(() => {
    let isWanted = true;
    const timer = setTimeout(() => setAnswer(undefined), staleAnswerMs);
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
