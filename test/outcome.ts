/** For tests that inspect the result of the library's `check`, `prove` or `conform`, whether or not the run passes. */

/** Returns the result of a call, also if it rejects with one in `error.result`. Any other error is thrown again. */
export async function resultOf<Result>(call: Promise<Result>): Promise<Result> {
  try {
    return await call;
  } catch (error) {
    const { result } = (error ?? {}) as { readonly result?: Result };
    if (result === undefined) throw error;
    return result;
  }
}
