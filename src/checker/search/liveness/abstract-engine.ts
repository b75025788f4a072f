/**
 * Evaluates the abstract model's fairness conditions with its compiled engine. In each valuation of the graph, the
 * abstract state (the image) follows the atoms. The engine expands each distinct image once and labels its steps.
 */
import { TupleSet } from "../../../base/tuples/index.ts";
import { type GraphImage, openProbe, type Probe } from "../../engine/index.ts";
import type { StateGraph } from "./graph/graph.ts";
import type { AbstractBehaviour } from "./refined-graph.ts";

interface ImageFairness {
  readonly enabled: Set<number>;
  /** The fairness conditions that a step takes, by the step's target image. */
  readonly taken: Map<number, Set<number>>;
}

export class AbstractEngine implements AbstractBehaviour {
  readonly #images: TupleSet;
  readonly #imageByValuation: readonly number[];
  readonly #imageByAnnotation: readonly number[];
  /** Indexed by image. The images of the graph's states have the lowest numbers. */
  readonly #fairnessByImage: ImageFairness[] = [];
  /** The id of a capacity that overflowed in a step of the abstract model, if any. */
  crowded: number | undefined;

  /** `first` is the offset in a valuation at which the images of all refinements start. */
  constructor({ valuations, orbits }: StateGraph, { from, to, abstract }: GraphImage, first: number) {
    const images = new TupleSet(to - from);
    this.#images = images;
    this.#imageByValuation = valuations.map((row) => images.intern(row, from));
    const count = images.size;
    this.#imageByAnnotation = Array.from({ length: orbits?.annotations.rows.size ?? 0 }, (_none, annotation) =>
      images.intern(orbits!.annotations.images(annotation), from - first),
    );
    const probe: Probe = openProbe(abstract, {
      emit: () => this.#step(probe),
      cutStep: () => {
        for (const at of probe.label()?.fair ?? []) this.#fairnessByImage.at(-1)?.enabled.add(at);
      },
      crowded: (id) => {
        this.crowded ??= id;
      },
    });
    // Expand eagerly, while the caller can still recompile with larger capacities.
    for (let image = 0; image < count; image++) {
      this.#fairnessByImage.push({ enabled: new Set(), taken: new Map() });
      probe.load(images.row(image));
      probe.expand();
    }
  }

  imageOf(valuation: number): number {
    return this.#imageByValuation[valuation] ?? 0;
  }

  imageAfter(annotation: number): number {
    return this.#imageByAnnotation[annotation] ?? 0;
  }

  enabled(image: number): readonly number[] {
    return [...this.#fairnessByImage[image]!.enabled];
  }

  taken(before: number, after: number): readonly number[] {
    return [...(this.#fairnessByImage[before]!.taken.get(after) ?? [])];
  }

  /** Records a step from the image being expanded. Stuttering steps are ignored. */
  #step(probe: Probe): void {
    const fair = probe.label()?.fair ?? [];
    if (fair.length === 0) return;
    const [before, after] = [this.#fairnessByImage.length - 1, this.#images.intern(probe.successor)];
    if (after === before) return;
    const { enabled, taken } = this.#fairnessByImage[before]!;
    const conditions = taken.get(after) ?? new Set();
    taken.set(after, conditions);
    for (const at of fair) {
      enabled.add(at);
      conditions.add(at);
    }
  }
}
