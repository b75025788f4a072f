/** Builds the hint of the `private-field` rule, which says how to make a field accessible to other processes. */
import type { Variable } from "../model/model.ts";

/** Suggests replacing `durable` or `volatile` with `shared`, since the keywords cannot be combined. */
export function howToShare({ name, role, storage }: Variable): string {
  if (role === "control") return `declare \`shared task ${name}\``;
  const rest = role === "timer" ? `timer ${name}` : name;
  const crash = storage === "volatile" ? " (it will then survive a crash)" : "";
  return `replace \`${storage} ${rest}\` with \`shared ${rest}\`${crash}`;
}
