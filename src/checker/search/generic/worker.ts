/** The main thread's handle on a worker thread. The host provides the implementation. */
export interface Worker<Request, Response> {
  send(request: Request): void;
  onReport(handler: (report: Response) => void): void;
  /** Registers a handler for an unexpected exit. */
  onEnd(handler: (reason: string) => void): void;
  end(): Promise<void>;
}

/**
 * Starts a worker. The task must survive structured cloning, and the caller must choose the request and response types
 * that match it.
 */
export type StartWorkerFor<Task> = <Request, Response>(task: Task) => Worker<Request, Response>;
