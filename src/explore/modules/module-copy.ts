/** The state of one module in one registry. */
import type { CompiledFile } from "./compiled-file.ts";
import type { CommonJsModule } from "./module-object.ts";
import { defaultVariable } from "./module-syntax.ts";

export type Accessor = (index: number | string, value?: unknown) => unknown;

export class ModuleCopy {
  status: "new" | "evaluating" | "evaluated" | "failed" = "new";
  error: unknown;
  /** Set while the module or one of its dependencies awaits. */
  pending: Promise<void> | undefined;
  /** Node's `module`. An ES module does not keep its exports there. */
  module: CommonJsModule = { exports: undefined };
  /** The CommonJS module that `import` has seen first. */
  imported: CommonJsModule | undefined;
  getVariable: Accessor | undefined;
  /** By whether `__esModule` is honoured. */
  readonly namespaces: object[] = [];
  /** Called when the module has been evaluated. */
  readonly listeners: (() => void)[] = [];
}

/** An anonymous default export has taken the name of the variable that holds it. In Node, its name is `default`. */
export function nameDefaultExport({ variables }: CompiledFile, { getVariable }: ModuleCopy): void {
  const value = getVariable?.(variables.get(defaultVariable)!);
  if (typeof value === "function" && value.name === defaultVariable)
    Reflect.defineProperty(value, "name", { value: "default" });
}
