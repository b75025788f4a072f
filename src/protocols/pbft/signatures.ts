/**
 * §2: nodes sign what others may have to show to a third. This stands in for a public-key scheme and protects nothing: anybody
 * can compute anybody's signature. No node does, not even a liar, so that a real scheme can take the place of `sign` and `verified`.
 */

/** What is signed. */
export type Statement = readonly (string | number)[];

/** The name, and the FNV-1a hash of the statement. */
export const sign = (name: string, statement: Statement): string => `${name}:${digestOf(statement)}`;

/** Of some signatures those that these nodes have put under the statement, one of each. */
export function verified(signatures: readonly unknown[], names: readonly string[], statement: Statement): string[] {
  const digest = `:${digestOf(statement)}`;
  return names.map((name) => name + digest).filter((signature) => signatures.includes(signature));
}

export const isSigned = (signature: unknown, name: string, statement: Statement): boolean =>
  verified([signature], [name], statement).length > 0;

export function digestOf(statement: Statement): number {
  const text = statement.join("\n");
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}
