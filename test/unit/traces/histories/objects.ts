/** Loads the bundled objects for the history tests. */

import { createLibrary } from "../../../../src/host/files.ts";
import { disk } from "../../../../src/host/host.ts";
import { type DeclaredObject, objectsIn } from "../../../../src/language/ir/index.ts";
import { loadObject } from "../../../../src/runs/objects.ts";
import type { Operation, SequentialObject, Specification } from "../../../../src/traces/histories/index.ts";

/** The objects that the brute-force oracle supports. */
export const objectNames = ["register", "kv", "queue", "lock", "counter"] as const;
export type ObjectName = (typeof objectNames)[number];

export const packageFiles = { ...disk, packageFolder: "." };
const loaded = new Map<string, Specification>();

export function specified(name: string): Specification {
  if (!loaded.has(name)) {
    const { value, diagnostics } = loadObject(name, packageFiles);
    if (!value) throw new Error(diagnostics.map(({ message }) => message).join("\n"));
    loaded.set(name, value);
  }
  return loaded.get(name)!;
}

export const objectOf = (name: string, operations: readonly Operation[]): SequentialObject =>
  specified(name).objectFor(operations) as SequentialObject;

export const declaredIn = (name: string): readonly DeclaredObject[] =>
  objectsIn(createLibrary(packageFiles).open(`spec/objects/${name === "kv" ? "store" : name}.spec`)?.units ?? []);
