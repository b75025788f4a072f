/** The messages between coordinators and stores: the model's messages, extended with page contents. */
import type { Kind } from "lockstep";
import type { Copy, Writes } from "./pages.ts";

/** One store's part of a transaction: the versions that were read, and the changes. */
export interface Part {
  readonly copies: { readonly [page: string]: number };
  readonly writes: Writes;
}

export type ToStore = { readonly attempt: number } & (
  | { readonly type: "Read"; readonly page: string; readonly keys: readonly string[] }
  | ({ readonly type: "Validate" } & Part)
  | { readonly type: "Decision"; readonly commit: boolean }
);

export type ToCoordinator = { readonly attempt: number } & (
  | ({ readonly type: "Copy"; readonly page: string } & Copy)
  | { readonly type: "Vote"; readonly valid: boolean }
);

/** The generated types of a process, without the messages that this file redefines. */
export type Names<K extends Kind> = Omit<K, "inputs" | "sends"> & { readonly inputs: never; readonly sends: never };
