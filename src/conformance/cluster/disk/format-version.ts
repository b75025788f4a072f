/** Checks the field `lockstep`, which names the format of a small file in a data folder. */
import type { Failure } from "../outside/failure.ts";

/** Refuses content that names a format other than `version`. */
export function refusalOfFormat(content: unknown, version: string, path: string): Failure | undefined {
  const { lockstep } = Object(content);
  if (typeof lockstep !== "string" || lockstep === version) return undefined;
  const failure = `\`${path}\` has the format ${lockstep}, from a newer version of Lockstep`;
  return { about: "data", failure, hint: `this version reads ${version}: upgrade Lockstep` };
}
