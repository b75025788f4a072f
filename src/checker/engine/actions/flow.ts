/** What statements are compiled with: where they end early. */
import type { Label } from "../wasm/structure.ts";
import type { Choices } from "./choices.ts";

export interface Flow {
  readonly blocked: Label;
  readonly cut: Label;
  readonly leave: Label;
  /** Absent where nothing is chosen. */
  readonly choices?: Choices;
  /** What runs does not happen: it is run to find something out. */
  readonly trial?: boolean;
}
