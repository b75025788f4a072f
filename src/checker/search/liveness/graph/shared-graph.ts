/** Converts a graph to plain data that can be sent to other threads. Its large arrays are in shared memory. */
import { Annotations } from "./annotations.ts";
import { StateGraph } from "./graph.ts";

export type SharedGraph = ReturnType<typeof shareGraph>;

export function shareGraph(graph: StateGraph) {
  const { initial, size, labels, shift, offsets, steps, wide, valuation, valuations, orbits } = graph;
  return {
    initial,
    size,
    labels,
    shift,
    valuations,
    offsets: shared(offsets.subarray(0, size + 2)),
    steps: shared(steps),
    wide: wide && shared(wide.subarray(0, steps.length)),
    valuation: shared(valuation),
    orbits: orbits && {
      ofStep: shared(orbits.ofStep.subarray(0, steps.length)),
      shape: orbits.annotations.shape,
      words: shared(orbits.annotations.rows.wordsFrom(0)),
    },
  };
}

export function receiveGraph({ orbits, ...graph }: SharedGraph): StateGraph {
  if (!orbits) return new StateGraph(graph, graph);
  const { ofStep, shape, words } = orbits;
  const annotations = new Annotations(shape);
  annotations.numbersOf(words);
  return new StateGraph({ ...graph, orbits: { ofStep, annotations } }, graph);
}

function shared<Numbers extends Uint8Array | Uint16Array | Uint32Array>(numbers: Numbers): Numbers {
  if (numbers.buffer instanceof SharedArrayBuffer) return numbers;
  const Same = numbers.constructor as new (buffer: SharedArrayBuffer) => Numbers;
  const copy = new Same(new SharedArrayBuffer(numbers.byteLength));
  copy.set(numbers);
  return copy;
}
