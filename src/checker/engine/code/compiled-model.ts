/**
 * The interface between the two halves of the engine, which share one WebAssembly module. The *compiled model* defines
 * the state's layout, its steps and its properties. The *search runtime* decides what happens to successors. Each half
 * declares its functions first and passes their indices to the other.
 *
 * A state has two forms:
 *
 * - *Words*: the packed form, `layout.wordCount` 32-bit words. It is canonical, and is what gets hashed and stored.
 * - *Cells*: the unpacked form, one i32 per scalar at a fixed offset. Generated code reads and writes cells.
 *
 * Each instance has two cell buffers in its private area:
 *
 *     parent (words) --unpack--> cur  (cells)   the state being expanded
 *                           \--> next (cells)   working copy; equals cur between branches
 *     tail (words)   <--pack---- next           the successor, at the time of `emit`
 */

import type { DeadData, Expr, Model, Property, Sort, StepClasses } from "../../../language/ir/index.ts";
import type { Layout } from "../layout/layout.ts";
import type { Code } from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";
import type { Features } from "./versions.ts";

/**
 * Generates, for one function, code with the effect of calling `emit`. `tail` and `parent` are the values of those
 * globals, and `touched` has the words in which the two states may differ.
 */
export type InlineEmit = (builder: FunctionBuilder) => (tail: Code, parent: Code, touched: readonly number[]) => Code;

/** What the compiled model needs from the search runtime: indices of globals and functions in the same module. */
export interface Runtime {
  /**
   * The address of the private area, a multiple of 16. The area is `CompiledModel.privateBytes` long and initially
   * zero.
   */
  readonly frame: number;
  /** An i32 global: the address at which `expand` writes a successor's words just before it calls `emit`. */
  readonly tail: number;
  /** An i32 global: the address of the words of the state being expanded, as passed to `unpack`. */
  readonly parent: number;
  /**
   * (action: i32) → (). Called when a branch of the action completes, in the order of the interpreter's steps. The
   * successor's words are at `tail`, its cells are in `next`, and the previous state is in `cur`. It may advance `tail`
   * but must not change any cells.
   */
  readonly emit: number;
  /** A faster form of `emit`, for a model without step properties, constraints and symmetry reduction. */
  readonly inlineEmit?: InlineEmit;
  /**
   * (action: i32) → (). Called when a branch of the action, or its guard, fails. `actions.length` means that a
   * `terminal` formula failed in a state with no step. The interpreter works out the details.
   */
  readonly fail: number;
  /**
   * An i32 global: the failure site, set before `fail` and `failed` are called. One source location may have several
   * sites.
   */
  readonly site: number;
  /** () → (). Called when no step rules out a deadlock and no `terminal` formula holds. */
  readonly deadlock: number;
  /** (property: i32) → (). Called when an invariant is false in `check`, or a step invariant in `checkStep`. */
  readonly violated: number;
  /**
   * (property: i32) → (). Called when a `reachable` property is true in `check`, at most once per property and
   * instance.
   */
  readonly reached: number;
  /** (property: i32) → (). Called when evaluating a property fails. */
  readonly failed: number;
  /**
   * (property: i32) → (). Called when a step changes the abstract state and the pair is not cached. Both images are at
   * the address in `images`.
   */
  readonly image: number;
  /** Code that says, after `image`, whether the pair may be cached (default: always). */
  readonly cachesImage?: Code;
  /**
   * (capacityId: i32) → (). Called on a capacity overflow, of a network's slots or of another buffer (see
   * `layout/capacities.ts`). The branch is dropped, all results so far are invalid, and the model must be recompiled
   * with a larger capacity.
   */
  readonly crowded: number;
  /** An address at which the number of the acting process, or -1, is stored before `emit` is called. */
  readonly actor?: number;
  /** In random walks: the address of the state's `randomCount` random numbers, as i64. Without it, nothing is sampled. */
  readonly randoms?: number;
  /** Present if steps are labelled for a state graph. */
  readonly labels?: StepLabels;
}

/** Passed to `crowded` instead of a capacity id if the search must start again without removing dead data. */
export const needsDeadData = -1;

export interface StepLabels {
  readonly classes: StepClasses;
  /** An i32 global: the step's label, set before `emit` and `cut` are called. */
  readonly label: number;
  /** () → (). Called when a bound cuts off a step. */
  readonly cut: number;
}

export interface CompileOptions {
  /** The indices of the properties to check (default: all). */
  readonly properties?: readonly number[];
  /** The sets of symmetric members. If present, successors are reduced by symmetry. */
  readonly sorts?: readonly Sort[];
  /** The dead data to remove from each successor. */
  readonly deadData?: DeadData;
  /** Whether to report the permutation that produced each representative. */
  readonly reportsRenaming?: boolean;
  /** The maximum number of cached results per property. If absent, nothing is memoized. */
  readonly maxMemoEntries?: number;
  /** The maximum length of the key under which a definition's result is cached. */
  readonly maxMemoWords?: number;
  /** Whether full states are compared instead of fingerprints. */
  readonly exact?: boolean;
  /** Whether each state needs two independent fingerprints. */
  readonly wide?: boolean;
  /** The features that the code may use (default: those of a new search). */
  readonly features?: Features;
  /** Whether to record coverage marks. */
  readonly marks?: boolean;
  /** Whether to count cut steps by bound. `inside` then counts the states that it rejects. */
  readonly countsCuts?: boolean;
  /** The state predicates that the `atoms` function evaluates. */
  readonly atoms?: readonly Expr[];
  /** The refinements whose images the `atoms` function writes after the atom bits. */
  readonly refinements?: readonly Property[];
  /** An expression of any type for the `observe` function to evaluate. */
  readonly observed?: Expr;
}

/** The compiled model: indices of its functions and globals, and its memory layout. */
export interface CompiledModel {
  readonly layout: Layout;
  /** The size of the private area in bytes, a multiple of 16. */
  readonly privateBytes: number;
  /** The byte offsets of `cur` and `next` in the private area. */
  readonly curOffset: number;
  readonly nextOffset: number;
  /** (words: i32) → (). Unpacks a state into both `cur` and `next`. */
  readonly unpack: number;
  /** () → (). Runs all steps of `cur` in the interpreter's order, calling `emit`, `fail`, `crowded` and `deadlock`. */
  readonly expand: number;
  /**
   * (cells: i32) → (). Checks invariants and `reachable` properties. `cells` is `frame` plus `curOffset` or
   * `nextOffset`.
   */
  readonly check: number;
  /** () → (). Checks the step properties on the step from `cur` to `next`. */
  readonly checkStep: number;
  /**
   * (cells: i32) → i32. Returns 1 if the constraints hold, 0 if not, or 2 if evaluation fails. Undefined if the model
   * has no constraints.
   */
  readonly inside: number | undefined;
  /** Whether `check` and `checkStep`, respectively, need to be called. */
  readonly hasStateProperties: boolean;
  readonly hasStepProperties: boolean;
  /** Whether the actions use `inlineEmit`. */
  readonly emitsInline?: boolean;
  /** An i64 global: the number of branches cut off so far. */
  readonly cut: number;
  /** With `countsCuts`: the location of the counters in the private area, one i64 for each of `cuttingBoundsOf`. */
  readonly cutCounters?: { readonly offset: number; readonly count: number };
  /** The location of the coverage marks in the private area, one byte each. */
  readonly marks: { readonly offset: number; readonly count: number } | undefined;
  /** For each action, the indices of the words that it may change, in ascending order. */
  readonly touched: readonly (readonly number[])[];
  /** For each action, a function () → () that does its part of `expand`. */
  readonly actions: readonly number[];
  /**
   * (cells: i32, address: i32) → 0, or 1 if an atom fails to evaluate. Writes the atoms as a bit vector at `address`.
   */
  readonly atoms: number | undefined;
  /** With `reportsRenaming`: like `atoms`, but writes only the refinement images. */
  readonly mapped?: number;
  /** (cells: i32) → 0, or 1 if the observed expression fails to evaluate. Leaves the value at `address`. */
  readonly observe?: { readonly index: number; readonly address: number; readonly cells: number };
  /** With `deadData`: () → (). Removes all dead data from `next`, and packs it at `tail`. */
  readonly removeDeadData?: number;
  /** Data that must be copied to the private area before any function is called. */
  readonly tables: readonly { readonly offset: number; readonly values: readonly number[] }[];
  /**
   * For each checked property, the function that does its part of `check`, (cells) → (), or of `checkStep`, () → ().
   */
  readonly properties: ReadonlyMap<number, number>;
  /** For each checked refinement, where the images of the last step are stored. */
  readonly images: ReadonlyMap<number, ImageBuffer>;
  /**
   * With `sorts`, either this or `orbits` is present. This one replaces a successor with its orbit's representative.
   */
  readonly representatives?: Representatives;
  /** Computes a fingerprint that is equal for all states of an orbit. */
  readonly orbits?: OrbitFingerprint;
  /** With `wide`: a copy of `orbits` with its own caches, so that it can be called with other keys. */
  readonly secondOrbits?: OrbitFingerprint;
  /** With `sorts`: an i32 global, nonzero once a result may have depended on the order of members (see `quantify`). */
  readonly orderShows?: number;
}

/** Two adjacent images in the private area: of the states before and after a step. */
export interface ImageBuffer {
  readonly offset: number;
  /** The abstract model's layout, in which images are packed. */
  readonly layout: Layout;
}

/** Symmetry reduction by a permutation-invariant fingerprint. States are stored unchanged. */
interface OrbitFingerprint {
  /**
   * (keys: i32) → i64. Returns the fingerprint (the high halves of two sums) of the successor at `tail`, whose cells
   * are in `next`.
   */
  readonly index: number;
  /** The number of random keys required. */
  readonly keyCount: number;
}

/** Symmetry reduction by canonicalization. Only representatives are stored. */
export interface Representatives {
  /** () → (). Replaces the words at `tail`, whose cells are in `next`, with those of the representative. */
  readonly index: number;
  /**
   * An i32 global, nonzero if some state had too many images to compare. An orbit may then have several
   * representatives.
   */
  readonly gaveUp: number | undefined;
  readonly renaming?: ReportedRenaming;
}

export interface ReportedRenaming {
  /**
   * The address of the permutation: one word per member, holding the number of its image. Entries for fixed members may
   * be left unwritten.
   */
  readonly list: number;
  /** The member names by number. Empty for processes that are not symmetric. */
  readonly names: readonly string[];
  /** () → (). Applies the permutation to the words at `tail`, whose cells are in `next`. */
  readonly apply: number;
}

/** Adds the model's functions to `module`, in which the runtime's functions must already be declared. */
export type Compile = (
  model: Model,
  layout: Layout,
  module: ModuleBuilder,
  runtime: Runtime,
  options?: CompileOptions,
) => CompiledModel;
