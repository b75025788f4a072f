/** Measures how long the states of a search take to expand, which may be a microsecond or a minute. */

const sliceMilliseconds = 20;
const maxStatesPerSlice = 1024;
/** The weight that earlier slices keep when another is recorded. */
const decay = 0.75;

export class Pace {
  /** The number of states to expand between two readings of the clock. */
  statesPerSlice = 16;
  /** The duration of the last slice. */
  lastMilliseconds = 0;
  #milliseconds = 0;
  #states = 0;

  get millisecondsPerState(): number {
    return this.#states === 0 ? 0 : this.#milliseconds / this.#states;
  }

  record(states: number, milliseconds: number): void {
    this.lastMilliseconds = milliseconds;
    this.#states = decay * this.#states + states;
    this.#milliseconds = decay * this.#milliseconds + milliseconds;
    if (milliseconds > sliceMilliseconds) this.statesPerSlice = Math.max(1, this.statesPerSlice >> 2);
    else if (milliseconds < sliceMilliseconds / 4)
      this.statesPerSlice = Math.min(maxStatesPerSlice, this.statesPerSlice << 1);
  }
}
