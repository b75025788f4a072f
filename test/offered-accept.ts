/** For tests whose code implements only a part of its model on purpose. */

/** The list that a verdict offers, if its warnings include parts that were never exercised. */
export function offeredAccept(text: string): readonly string[] | undefined {
  const list = /accept: (\[.*"never-exercised .*\]),$/m.exec(text)?.[1];
  return list && JSON.parse(list).filter((entry: string) => entry.startsWith("never-exercised "));
}

/** Runs a check. If it warns of such parts, runs it again with the option that accepts them. */
export const withOfferedAccept = <Result>(check: (options: { accept?: readonly string[] }) => Promise<Result>) =>
  check({}).catch((error): Promise<Result> => {
    const accept = offeredAccept(error.message);
    if (!accept) throw error;
    return check({ accept });
  });
