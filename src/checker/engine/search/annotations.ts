/**
 * In a graph of orbits, a step leads to the representative of its successor. What is lost by that is written beside the step, as
 * its annotation: the renaming, and behind it the successor's own images for refinements.
 */
import type { CompiledModel, Runtime } from "../code/compiled-model.ts";
import { type Code, call, drop, global, i32, ret } from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";
import { whenSame } from "./fingerprint.ts";

export interface AnnotationPlaces {
  /** Where they are collected, in the order of the steps. */
  readonly start: number;
  /** Words of each. */
  readonly width: number;
  /** The address of the renaming that `rename` applies, and the members by their numbers in it. */
  readonly list: number;
  readonly names: readonly string[];
}

export interface Annotating {
  readonly places: AnnotationPlaces;
  /** Of the successor at `tail`, which becomes a representative. */
  readonly step: Code;
  /** Of a step that leads nowhere. */
  readonly cut: Code;
}

/** Undefined where nobody is renamed. `take` finds room for as many things of so many bytes as there are steps between two drains. */
export function defineAnnotations(
  module: ModuleBuilder,
  { tail, parent, frame }: Runtime,
  { representatives, mapped, orderShows, unpack, nextOffset, layout }: CompiledModel,
  imageWords: number,
  take: (bytes: number) => number,
): Annotating | undefined {
  if (!representatives?.renaming || mapped === undefined) return undefined;
  const { list, names, apply } = representatives.renaming;
  const width = names.length + imageWords;
  const end = module.global("i32", 0, "annotationTail");
  const exported = (name: string, body: Code, results: readonly "i32"[] = []) => {
    module.function(name, [], results, true).body = body;
  };
  exported("represent", [call(unpack, global.get(tail)), call(representatives.index)]);
  exported("rename", [call(unpack, global.get(tail)), call(apply)]);
  const doubts = [orderShows, representatives.gaveUp].flatMap((flag) => (flag === undefined ? [] : [global.get(flag)]));
  exported(
    "namesMatter",
    doubts.reduce((some, one) => i32.or(some, one), i32.const(0)),
    ["i32"],
  );

  // A step that changes nothing renames nobody: that is how it is told from one to another state of the same orbit.
  const represent = module.function("represent what has changed");
  represent.body = [whenSame({ tail, parent, wordCount: layout.wordCount }, ret()), call(representatives.index)];
  const annotate = (work: Code): Code => [
    names.map((_name, at) => i32.store(i32.const(list), i32.const(at), 4 * at)),
    work,
    names.map((_name, at) => i32.store(global.get(end), i32.load(i32.const(list), 4 * at), 4 * at)),
    global.set(end, i32.add(global.get(end), i32.const(4 * width))),
  ];
  // Where the mapping has no value, it has none in the representative either, and that is told.
  const images = drop(
    call(mapped, i32.const(frame + nextOffset), i32.add(global.get(end), i32.const(4 * names.length))),
  );
  return {
    places: { start: take(4 * width), width, list, names },
    step: annotate([images, call(represent.index)]),
    cut: annotate([]),
  };
}
