/** The client for the editor's language queries. They go to a separate worker, so that a search cannot block them. */
import type { ReadonlySignal } from "@preact/signals";
import type { Remote } from "comlink";
import { startService } from "../host/workers.ts";
import { Connection, Terminated } from "./connection.ts";
import type { LanguageService } from "./language-service.ts";
import type { Sources } from "./protocol.ts";

/** The timeout in milliseconds. Evaluating sizes from parameters can take arbitrarily long. */
const timeoutMs = 5000;

type Query<T> = (service: Remote<LanguageService>, sources: Sources) => Promise<T>;
export type LanguageClient = ReturnType<typeof createLanguageClient>;

/** A query returns undefined if the text changes before it is answered. */
export function createLanguageClient(
  sources: ReadonlySignal<Sources>,
  mayEvaluate: ReadonlySignal<boolean>,
  mayStart?: Promise<void>,
) {
  let connection: Connection<LanguageService> | undefined;
  let queue: Promise<unknown> = Promise.resolve(mayStart);
  let timedOut: Sources | undefined;

  async function answer<T>(question: Query<T>, asked: Sources, evaluates: boolean): Promise<T | undefined> {
    if (asked !== sources.peek() || (evaluates && (asked === timedOut || !mayEvaluate.peek()))) return undefined;
    if (!connection || connection.isEnded) connection = new Connection(startService("language"));
    try {
      const call = connection.call((service) => question(service, asked));
      if (evaluates) connection.endUnlessAnsweredIn(timeoutMs);
      const answered = await call;
      return asked === sources.peek() ? answered : undefined;
    } catch (error) {
      if (error instanceof Terminated) timedOut = asked;
      else reportError(error);
      return undefined;
    }
  }

  /** Queries run one at a time, so that terminating one that hangs does not fail the others. */
  function enqueue<T>(question: Query<T>, evaluates: boolean): Promise<T | undefined> {
    const asked = sources.peek();
    const answered = queue.then(() => answer(question, asked, evaluates));
    queue = answered;
    return answered;
  }

  return {
    sources,
    mayEvaluate,
    aboutSyntax: <T>(question: Query<T>) => enqueue(question, false),
    aboutMeaning: <T>(question: Query<T>) => enqueue(question, true),
  };
}
