/**
 * The output of a search module that has no visited table, as used by the disk-backed search. Each successor that was
 * not seen very recently becomes a *candidate*, and the host decides whether it is new. A candidate is, in words:
 *
 *     | the state's words | fingerprint: high, middle, low | parent position | step ordinal |
 *
 * The fingerprint has 96 bits: the usual 64, and 32 of a second fingerprint with independent keys.
 */
import { type Code, call, global, i32, i64, local, ret, when } from "../wasm/instructions.ts";
import type { FunctionBuilder } from "../wasm/module.ts";
import type { DeclaredRuntime } from "./declared-runtime.ts";
import { highHalf } from "./table-layout.ts";

/** The offsets of a candidate's fields after the state's words, and their total size, in words. */
export const candidateFields = { high: 0, middle: 1, low: 2, position: 3, ordinal: 4, size: 5 } as const;

/** The size of the direct-mapped filter of recent fingerprints, which has 16 bytes per entry. */
export const wideRecentBytes = 1 << 18;

interface CandidateAddresses {
  readonly recent: number;
  /** The host is asked to drain the output once it reaches this address. */
  readonly outputEnd: number;
}

/** Completes the candidate at `tail`. Its two fingerprints are in i64 locals, and the first is never 0. */
export function addCandidate(
  builder: FunctionBuilder,
  { globals, imports, tail }: DeclaredRuntime,
  stride: number,
  { recent, outputEnd }: CandidateAddresses,
  [first, second]: readonly [number, number],
  ordinal: Code,
): Code {
  const at = builder.local("i32");
  const field = (name: keyof typeof candidateFields, value: Code): Code =>
    i32.store(local.get(at), value, stride + 4 * candidateFields[name]);
  const isRecent = i32.and(
    i64.eq(i64.load(local.get(at), recent), local.get(first)),
    i64.eq(i64.load(local.get(at), recent + 8), local.get(second)),
  );
  return [
    local.set(at, i32.and(i32.wrap(local.get(first)), i32.const(wideRecentBytes - 16))),
    when(isRecent, ret()),
    i64.store(local.get(at), local.get(first), recent),
    i64.store(local.get(at), local.get(second), recent + 8),
    local.set(at, global.get(tail)),
    field("high", i32.wrap(highHalf(local.get(first)))),
    field("middle", i32.wrap(local.get(first))),
    field("low", i32.wrap(highHalf(local.get(second)))),
    field("position", global.get(globals.position)),
    field("ordinal", ordinal),
    global.set(tail, local.tee(at, i32.add(local.get(at), i32.const(stride + 4 * candidateFields.size)))),
    when(i32.geU(local.get(at), i32.const(outputEnd)), call(imports.drain)),
  ];
}
