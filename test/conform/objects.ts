/** The package's objects, as the tests of histories need them. */
import { createLibrary } from "../../src/cli/host/files.ts";
import { disk } from "../../src/cli/host/host.ts";
import { loadObject } from "../../src/cli/invocation/objects.ts";
import type { Operation, SequentialObject, Specification } from "../../src/conform/index.ts";
import { type DeclaredObject, objectsIn } from "../../src/ir/index.ts";

/** Those that the slow way knows. */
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
