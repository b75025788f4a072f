/**
 * The versions of the engine. A checkpoint is valid only for the code that wrote it, so it records a version, which
 * selects the features of the resumed search. Release 0.8.0 has version 7, 0.7.0 has version 6, 0.6.0 has version 5,
 * 0.5.0 has version 4, 0.4.0 has version 3, and earlier releases have version 1.
 */

/** The version of a new search. Raise it for the first feature after a release. */
export const engineVersion = 8;

/** The features of a search that the given version started. */
export const featuresOf = (version: number = engineVersion) => ({
  /** Cut steps are counted by bound. */
  cutCounters: version >= 2,
  /** Symmetry reduction can use `listed-sums.ts`, and sums a `fifo` network by envelope. */
  listedSums: version >= 3,
  /** Colours are hashed with `fastMix`. */
  fastColours: version >= 3,
  /** A loop over a set skips empty cells and other cases. */
  skippedItems: version >= 3,
  /** Loops that take a maximum, a union and so on run in one order. This can also decide which sorts are symmetric. */
  foldProofs: version >= 4,
  /** Symmetry reduction can use `piece-sums.ts`. */
  pieceSums: version >= 4,
  /** Coverage marks show whether an invariant needs its conclusions. */
  conclusionMarks: version >= 5,
  /** A stuttering step can cover the marks of a step invariant. */
  stutteringMarks: version >= 5,
  /** A handler tests the bit of its only possible envelope without a loop. */
  singleBits: version >= 5,
  /** A linearizability monitor is updated by `expressions/monitor.ts`, and packed by `monitor-packing.ts`. */
  monitorLoops: version >= 5,
  /** Coverage marks show which networks have dropped or blocked a send. */
  networkMarks: version >= 6,
  /** The branches of a `pick` share one list of its candidates. */
  listedPicks: version >= 6,
  /** Globals stand in for the locals of a function beyond `maxTrueLocals`. */
  standInGlobals: version >= 7,
  /** A `match` with more than `maxTableArms` arms branches, and is no table. */
  shortTables: version >= 7,
  /** A step that a bound cuts does not cover the mark of its action. Nor does one that leaves the constraints. */
  takenMarks: version >= 7,
  /** A network without an `overflow` clause has room for the messages that duplicates cause. */
  extraRoom: version >= 7,
  /** A step that changes only the marks or the count of duplicates stutters. */
  hiddenDuplicates: version >= 7,
  /** `sent` and sending narrow many sorted slots by a binary search. */
  narrowedMatches: version >= 7,
  /** A component brings its axioms and its temporal properties about safety. */
  componentClaims: version >= 8,
  /** `enabled` fails if its action does. This is a correction, so every search has it. */
  failingEnabled: true,
  /** A step that would block is not cut, and a redelivery must change something. This is a correction too. */
  strictDeadlocks: true,
});

export type Features = Readonly<ReturnType<typeof featuresOf>>;

/** The features of a version without later corrections. Their code is only hashed, and never run. */
export const uncorrectedFeaturesOf = (version: number): Features => ({
  ...featuresOf(version),
  failingEnabled: version >= 4,
});
