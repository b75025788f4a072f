/** What one search knows about a module. All copies of the module share its record. */
import type { CompiledFile, Factory } from "./compiled-file.ts";

/** What the `tsconfig.json` of a file means for loading it. */
export interface TypeScriptSettings {
  /** Differs between configurations that may compile the file differently. */
  readonly key: string;
  /** Whether it is compiled to CommonJS, in which the code above an import runs before the imported module. */
  readonly isCommonJs: boolean;
  /** Whether its imports behave like `require`, on which decorator metadata and `lacksInterop` depend: they get CommonJS builds, and may be circular. */
  readonly requiresImports: boolean;
  /** Whether `import * as f` gives the exports of CommonJS themselves, as it does without `esModuleInterop`. */
  readonly lacksInterop: boolean;
}

export interface ModuleRecord {
  /** A path, the name of a built-in module, or `lockstep`. */
  readonly file: string;
  readonly folder: string;
  /** The query and fragment of the URL. Each gives a separate instance of an ES module. */
  readonly suffix?: string | undefined;
  /** Undefined for the user's own files. */
  readonly package: string | undefined;
  /** Node itself loads an `external` module, once for all nodes. */
  readonly kind: "code" | "json" | "external" | "stand-in";
  /** For a stand-in: returns the exports for one instance. `load` evaluates another module in that instance. */
  readonly create?: (load: (record: ModuleRecord) => unknown) => unknown;
  /** The modules that it has asked for, by the specifier of `require`, or by `import SPECIFIER`. */
  readonly resolved: Map<string, ModuleRecord>;
  /** Undefined unless the file is TypeScript. */
  readonly typeScript?: TypeScriptSettings | undefined;
  compiled?: CompiledFile;
  /** For CommonJS. That of an ES module is in `link`. */
  factory?: Factory;
  link?: Link;
  exports?: ReadonlyMap<string, Export>;
}

/** Where an import's value is: in a variable of an ES module, or else under a name in a module's namespace. */
export interface Export {
  readonly owner: ModuleRecord;
  /** The name `*` stands for the namespace itself. */
  readonly name: string;
  readonly variable?: number;
  /** For `*`: whether `module.exports` stands for the namespace. */
  readonly isRequired?: boolean;
}

export interface Link {
  /** For each of the `stages` of its syntax, the modules to evaluate first, in order. */
  readonly stages: readonly (readonly ModuleRecord[])[];
  readonly copied: readonly Export[];
  /** The imports whose value may change after the module has started, by local name. */
  readonly live: readonly (readonly [string, Export])[];
  readonly factory: Factory;
}
