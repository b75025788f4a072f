/**
 * Stands for `signal-exit` in the bundle. `write-file-atomic` listens to every signal while it writes. During a
 * synchronous write no listener can run, so a SIGTERM or Ctrl-C at that moment would be lost.
 */
export const onExit = () => (): void => {};
