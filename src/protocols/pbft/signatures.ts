/**
 * Message signatures (§2). This is a placeholder for a public-key scheme and is NOT secure: any node could compute any
 * other node's signature. None does, not even the Byzantine replica, so a real scheme can replace `sign` and
 * `verified`.
 */

/** The data that is signed. */
export type Statement = readonly (string | number)[];

/** A signature is the signer's name and the FNV-1a hash of the statement. */
export const sign = (name: string, statement: Statement): string => `${name}:${digestOf(statement)}`;

/**
 * Returns those of `signatures` that are valid for the statement and come from a node in `names`, at most one per node.
 */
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
