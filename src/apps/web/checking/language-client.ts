/** The editor's questions go to a worker of their own, which no search blocks. */
import type { ReadonlySignal } from "@preact/signals";
import type { Remote } from "comlink";
import { startService } from "../host/workers.ts";
import { Connection, Terminated } from "./connection.ts";
import type { LanguageService } from "./language-service.ts";
import type { Sources } from "./protocol.ts";

/** Milliseconds. Sizes are computed from parameters, which can take for ever. */
const patience = 5000;

type Question<T> = (service: Remote<LanguageService>, sources: Sources) => Promise<T>;
export type LanguageClient = ReturnType<typeof createLanguageClient>;

/** There is no answer about a text that has changed meanwhile. */
export function createLanguageClient(
  sources: ReadonlySignal<Sources>,
  mayEvaluate: ReadonlySignal<boolean>,
  mayStart?: Promise<void>,
) {
  let connection: Connection<LanguageService> | undefined;
  let queue: Promise<unknown> = Promise.resolve(mayStart);
  let endless: Sources | undefined;

  async function answer<T>(question: Question<T>, asked: Sources, evaluates: boolean): Promise<T | undefined> {
    if (asked !== sources.peek() || (evaluates && (asked === endless || !mayEvaluate.peek()))) return undefined;
    if (!connection || connection.isEnded) connection = new Connection(startService("language"));
    try {
      const call = connection.call((service) => question(service, asked));
      if (evaluates) connection.endUnlessAnsweredIn(patience);
      const answered = await call;
      return asked === sources.peek() ? answered : undefined;
    } catch (error) {
      if (error instanceof Terminated) endless = asked;
      else reportError(error);
      return undefined;
    }
  }

  /** One at a time: an endless question must not take those behind it along. */
  function enqueue<T>(question: Question<T>, evaluates: boolean): Promise<T | undefined> {
    const asked = sources.peek();
    const answered = queue.then(() => answer(question, asked, evaluates));
    queue = answered;
    return answered;
  }

  return {
    sources,
    mayEvaluate,
    aboutSyntax: <T>(question: Question<T>) => enqueue(question, false),
    aboutMeaning: <T>(question: Question<T>) => enqueue(question, true),
  };
}
