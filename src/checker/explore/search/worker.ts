/**
 * Threads that work for a search or a simulation, as the thread that waits for them sees them. Who starts them lies outside of
 * this room.
 */
export interface Worker<Order, Report> {
  send(order: Order): void;
  onReport(handler: (report: Report) => void): void;
  /** Called when the worker has ended without being asked to. */
  onEnd(handler: (reason: string) => void): void;
  end(): Promise<void>;
}

/** Starts a worker with its task, which can be sent to it. The caller knows which orders and reports belong to the task. */
export type StartWorkerFor<Task> = <Order, Report>(task: Task) => Worker<Order, Report>;
