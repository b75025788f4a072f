/** A real connection to a private server. */
import { connect, type Socket } from "node:net";
import { ServerError } from "./server.ts";

export class Connection {
  /** What has arrived and has not been taken. */
  input = "";
  readonly #socket: Socket;
  #onChange: (() => void) | undefined;

  constructor(socketPath: string) {
    const callback = (length: number, buffer: Uint8Array) => {
      this.input += (buffer as Buffer).toString("latin1", 0, length);
      this.#onChange?.();
      return true;
    };
    this.#socket = connect({ path: socketPath, onread: { buffer: Buffer.alloc(65_536), callback } });
    // `close` follows every error.
    this.#socket.on("error", () => {}).on("close", () => this.#onChange?.());
  }

  write(bytes: string): void {
    this.#socket.write(bytes, "latin1");
  }

  take(length = this.input.length): string {
    const taken = this.input.slice(0, length);
    this.input = this.input.slice(length);
    return taken;
  }

  /** Waits until `isDone` holds, and returns false if `ms` pass first. Elapsed time must never decide a result. */
  until(isDone: (input: string) => boolean, ms?: number): Promise<boolean> {
    return new Promise((resolve, reject) => {
      const timer = ms === undefined ? undefined : setTimeout(resolve, ms, false);
      this.#onChange = () => {
        if (isDone(this.input)) resolve(true);
        else if (this.#socket.destroyed) reject(new ServerError(this.closeReason()));
        else return;
        clearTimeout(timer);
        this.#onChange = undefined;
      };
      this.#onChange();
    });
  }

  close(): void {
    this.#socket.destroy();
  }

  protected closeReason(): string {
    return "the server has closed a connection";
  }
}
