/**
 * Generates the annotations of a symmetry-reduced graph. A step leads to the representative of its successor, and its
 * annotation records what that loses: the permutation, followed by the actual successor's refinement images.
 */
import type { CompiledModel, Runtime } from "../code/compiled-model.ts";
import { type Code, call, drop, global, i32, ret } from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";
import { whenSame } from "./fingerprint.ts";

export interface AnnotationAddresses {
  /** The address of the output buffer, in which annotations are in step order. */
  readonly start: number;
  /** The number of words per annotation. */
  readonly width: number;
  /** The address of the permutation that `rename` applies, and the names of the members by their numbers in it. */
  readonly list: number;
  readonly names: readonly string[];
}

export interface AnnotationCode {
  readonly addresses: AnnotationAddresses;
  /** Annotates the step to the successor at `tail`, and replaces that successor with its representative. */
  readonly step: Code;
  /** Annotates a step that a bound cut off. */
  readonly cut: Code;
}

/**
 * Returns undefined if symmetry reduction is off. `take` allocates a buffer with the given number of bytes for each
 * step between two drains.
 */
export function defineAnnotations(
  module: ModuleBuilder,
  { tail, parent, frame }: Runtime,
  { representatives, mapped, orderShows, unpack, nextOffset, layout }: CompiledModel,
  imageWords: number,
  take: (bytes: number) => number,
): AnnotationCode | undefined {
  if (!representatives?.renaming || mapped === undefined) return undefined;
  const { list, names, apply } = representatives.renaming;
  const width = names.length + imageWords;
  const end = module.global("i32", 0, "annotationTail");
  const exported = (name: string, body: Code, results: readonly "i32"[] = []) => {
    module.function(name, [], results, true).body = body;
  };
  exported("represent", [call(unpack, global.get(tail)), call(representatives.index)]);
  exported("rename", [call(unpack, global.get(tail)), call(apply)]);
  const flags = [orderShows, representatives.gaveUp].flatMap((flag) => (flag === undefined ? [] : [global.get(flag)]));
  exported(
    "namesMatter",
    flags.reduce((some, one) => i32.or(some, one), i32.const(0)),
    ["i32"],
  );

  // A stuttering step gets the identity permutation. That distinguishes it from a step to another state of the same
  // orbit.
  const represent = module.function("represent what has changed");
  represent.body = [whenSame({ tail, parent, wordCount: layout.wordCount }, ret()), call(representatives.index)];
  const annotate = (work: Code): Code => [
    names.map((_name, at) => i32.store(i32.const(list), i32.const(at), 4 * at)),
    work,
    names.map((_name, at) => i32.store(global.get(end), i32.load(i32.const(list), 4 * at), 4 * at)),
    global.set(end, i32.add(global.get(end), i32.const(4 * width))),
  ];
  // If the mapping fails here, it also fails in the representative, and is reported there.
  const images = drop(
    call(mapped, i32.const(frame + nextOffset), i32.add(global.get(end), i32.const(4 * names.length))),
  );
  return {
    addresses: { start: take(4 * width), width, list, names },
    step: annotate([images, call(represent.index)]),
    cut: annotate([]),
  };
}
