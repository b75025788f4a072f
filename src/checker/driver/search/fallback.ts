/** Checks a small model with the interpreter where the system does not let the compiled engine run. */
import type { Verdict } from "../../counterexample/index.ts";
import { hasWebAssembly } from "../../engine/index.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import type { SearchRequest } from "../request/request.ts";

/** The interpreter has no memory budget, so it gets a number of states, before and instead of the compiled engine. */
const maxInterpretedStates = { before: 10_000, instead: 100_000 };

/**
 * V8 reserves up to 10 GiB of addresses for each WebAssembly memory, and aborts the process if that leaves too few for
 * its heap. Below this limit, the interpreter therefore goes first.
 */
const ampleAddressSpace = 2 ** 38;

const isAddressSpaceLimited = ({ environment }: CheckerSupervisor): boolean =>
  (environment.computer?.addressSpaceLimit?.() ?? ampleAddressSpace) < ampleAddressSpace;

/** Whether the system lets the compiled engine run without risk. */
export const canCompile = (watch: CheckerSupervisor): boolean => hasWebAssembly() && !isAddressSpaceLimited(watch);

/** Calls `check` with the request, or with one for the interpreter. */
export async function withInterpreterFallback(
  request: SearchRequest,
  watch: CheckerSupervisor,
  check: (request: SearchRequest) => Promise<Verdict>,
): Promise<Verdict> {
  if (request.engine === "interpreter") return check(request);
  const interpret = async (fallback: Verdict["fallback"], states: number): Promise<Verdict> => {
    const maxStates = Math.min(states, request.maxStates ?? states);
    const verdict = await check({
      ...request,
      engine: "interpreter",
      maxStates,
      renaming: undefined,
      removesDeadData: undefined,
      storage: undefined,
    });
    const isTooLarge = verdict.limit === "states" && maxStates !== request.maxStates;
    return { ...verdict, fallback, ...(isTooLarge && { limit: "memory", isAllocationRefused: true }) };
  };
  const { before, instead } = maxInterpretedStates;
  if (!hasWebAssembly()) return interpret("no-webassembly", instead);
  const isLimited = isAddressSpaceLimited(watch);
  const first = isLimited && !request.storage ? await interpret("address-space", before) : undefined;
  if (first && !first.isAllocationRefused) return first;
  const verdict = await check(request);
  if (!verdict.isAllocationRefused || verdict.findings.length > 0 || verdict.statistics.states >= instead)
    return verdict;
  const second = await interpret(isLimited ? "address-space" : "allocation", instead);
  return verdict.found && second.findings.length === 0 ? verdict : second;
}
