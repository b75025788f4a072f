/** The advice of `private-field`: the edit that lets other processes use a field. */
import type { Variable } from "../model/model.ts";

/** `shared` takes the place of `durable` or `volatile`; it is not added to them. */
export function howToShare({ name, role, storage }: Variable): string {
  const rest = role === "timer" ? `timer ${name}` : name;
  const crash = storage === "volatile" ? " (it then survives a crash)" : "";
  return `replace \`${storage} ${rest}\` with \`shared ${rest}\`${crash}`;
}
