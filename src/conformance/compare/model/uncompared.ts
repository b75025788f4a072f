/** Matches the model's variables against the names that an implementation lists as `uncompared`. */

import type { Variable } from "../../../language/ir/index.ts";

/** Whether the list names a variable of a process, with or without the process type. */
export const isListed = ({ name, process }: Variable, names: readonly string[] = []): boolean =>
  names.includes(name) || names.includes(`${process?.name}.${name}`);
