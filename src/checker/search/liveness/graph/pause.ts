/**
 * A callback that long computations await periodically. It lets the caller run, and resolves to true to stop the
 * computation.
 */
export type Pause = () => Promise<boolean>;
