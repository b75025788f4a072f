/** Finds out whether a call that has read a clock or a random source depends on the value, by repeating it with other values. */

import { errorMessage } from "../../../base/support/index.ts";
import {
  type CodeWarning,
  isProbing,
  type Readings,
  sourceCalls,
  withReadings,
} from "../../../instrumentation/interception/index.ts";
import { ImpureCodeError } from "../../protocol/runtime/index.ts";
import { exactText } from "./exact-text.ts";

interface Probe {
  readonly time: number;
  /** Milliseconds between two readings of a clock. */
  readonly stride: number;
  readonly random: number;
  /** Whether every other draw is the opposite one. */
  readonly alternates: boolean;
}

const [second, hour, year] = [1000, 3_600_000, 31_557_600_000];
const almostOne = 1 - Number.EPSILON / 2;

/**
 * The clock values to try: zero, round numbers and the moments before them, the 32-bit limits, and the years 2100 and
 * 9000.
 */
const times = [
  0,
  2e12,
  2e12 - 1,
  Date.UTC(2100, 0, 2),
  Date.UTC(9000, 11, 31, 23, 59, 59, 999),
  1,
  2 ** 41,
  2 ** 31 * second,
];
const randoms = [0, almostOne, 0.5, 0, almostOne, 0.25, 0.75, 1e-9];
const strides = [0, 0, 1, year, 0, hour, second, 0];

const probeCount = 64;
/**
 * The number of calls that get every probe. Later calls get the extremes and a rotating subset, because code that logs
 * the time would otherwise be slow to check.
 */
const maxFullyProbed = 500;
const extraProbes = 4;

/**
 * Returns the probe at `index`: first the extremes, then times that differ in every unit, and evenly spread random
 * values.
 */
function probeAt(index: number): Probe {
  const spread = index - times.length;
  return {
    time: times[index] ?? Date.UTC(2020, 0, 1) + spread * (32 * 24 * hour + hour + 61 * second + 19),
    stride: strides[index % strides.length]!,
    random: randoms[index] ?? (spread + 0.5) / (probeCount - times.length),
    alternates: index % 5 >= 3,
  };
}

/** Readings eventually change, because code may wait for a deadline or redraw until it gets an acceptable number. */
function readingsOf({ time, stride, random, alternates }: Probe): Readings {
  let [reads, draws, seed] = [0, 0, 1];
  return {
    time: () => time + Math.min(reads++, 100) * stride + Math.max(0, reads - 100) * hour,
    random() {
      if (draws++ < 16) return alternates && draws % 2 === 0 ? almostOne - random : random;
      seed = (seed * 48271) % 2147483647;
      return seed / 2147483647;
    },
  };
}

export class Prober {
  #probed = 0;

  /**
   * Returns the result of `call`, and throws if a probe yields a different one. `subject` and `describe` name the
   * function and the call in the error. `isSame` compares results; the default compares their exact texts.
   */
  call<Result>(
    call: () => Result,
    subject: string,
    describe: () => string,
    isSame?: (one: Result, other: Result) => boolean,
  ): Result {
    if (isProbing()) return call();
    const { result, calls } = sourceCalls(call);
    if (calls.length === 0) return result;
    const equals = isSame ?? ((one, other) => resultText(one) === resultText(other));
    const outcomeOf = (probe: Probe) => {
      try {
        const other = withReadings(readingsOf(probe), call);
        return equals(result, other) ? undefined : resultText(other);
      } catch (problem) {
        return `throws ${errorMessage(problem)}`;
      }
    };
    for (const index of this.#nextProbes()) {
      const probe = probeAt(index);
      const other = outcomeOf(probe);
      if (other === undefined) continue;
      const names = [...new Set(calls.map(({ call: name }) => `\`${name}()\``))].join(" or ");
      throw new ImpureCodeError(`${subject} is not deterministic: its result depends on ${names}`, [
        `call   ${describe()}`,
        `first  ${resultText(result)}`,
        `then   ${other}`,
        `with   ${valuesText(probe, calls)}`,
        ...calls.map(({ call: name, file = "?", line = "?" }) => `at     ${file}:${line}, ${name}()`),
        `fix    declare it in the process's \`readings\`, as in \`{ "*": { ${calls.some(isRandomCall) ? "chance: { fraction: [0, 0.5, 0.99] }" : "now: { clock: [0, 1000] }"} } }\`, and take it from the input`,
      ]);
    }
    return result;
  }

  #nextProbes(): readonly number[] {
    const turn = this.#probed++;
    const all = Array.from({ length: probeCount }, (_, index) => index);
    if (turn < maxFullyProbed) return all;
    const start = times.length + ((turn * extraProbes) % (probeCount - times.length));
    return [...all.slice(0, times.length), ...all.slice(start, start + extraProbes)];
  }
}

const resultText = (result: unknown): string => exactText(result, { aliases: false });

const isRandomCall = ({ call = "" }: CodeWarning): boolean => /random/i.test(call);

function valuesText({ time, stride, random }: Probe, calls: readonly CodeWarning[]): string {
  const isRandom = calls.map(isRandomCall);
  const pace = stride === 0 ? "" : `, and ${stride} ms later at each reading`;
  return [
    ...(isRandom.includes(false) ? [`the clock at ${time} ms (${new Date(time).toISOString()})${pace}`] : []),
    ...(isRandom.includes(true) ? [`a random value of ${random} on a scale from 0 to 1`] : []),
  ].join("; ");
}
