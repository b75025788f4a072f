/** Messages between voters. */
export type Message =
  | { readonly type: "Ask"; readonly term: number }
  | { readonly type: "Granted"; readonly term: number };

export interface Network {
  post(to: string, message: Message): void;
}

/** Logs the model action that a voter has performed. */
export interface Journal {
  step(action: string, args?: { readonly [name: string]: string }): void;
}
