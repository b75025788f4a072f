/** The main thread's handle on a worker thread. The host provides the implementation. */
export interface Worker<Order, Report> {
  send(order: Order): void;
  onReport(handler: (report: Report) => void): void;
  /** Registers a handler for an unexpected exit. */
  onEnd(handler: (reason: string) => void): void;
  end(): Promise<void>;
}

/**
 * Starts a worker. The task must survive structured cloning, and the caller must choose the request and response types
 * that match it.
 */
export type StartWorkerFor<Task> = <Order, Report>(task: Task) => Worker<Order, Report>;
