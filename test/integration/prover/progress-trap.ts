/** Tests a false claim of progress and its true neighbour, each by a search and by the induction alone. */
import { expect, it } from "vitest";
import { induce } from "../../../src/prover/induction/index.ts";
import { checkResult as check } from "../../check-result.ts";
import { proofJob, sideOf, solve } from "./support.ts";

const claimOf = (text: string) => (text.includes("property Live") ? "Live" : "deadlock");

export async function induced(text: string, claim: string = claimOf(text), effort = 0.05) {
  const { model, available, uses } = proofJob(text, { only: [claim] });
  const { claims } = await induce(
    { model, claims: [claim], available, uses, seed: 0, effort, isQuick: true },
    { solve, instantiate: () => undefined },
  );
  return claims.find(({ name }) => name === claim)!;
}

export interface TrapOptions {
  /** The default is `Live`, or else `deadlock`. */
  readonly claim?: string;
  /** The text before the model, such as a `use`. */
  readonly header?: string;
  readonly effort?: number;
  /** The size at which `check` refutes the claim, if not the default one. */
  readonly set?: Readonly<Record<string, number>>;
  /** The verdict of `check`, if it finds neither a violation nor a deadlock. */
  readonly verdict?: "holds" | "warning" | "error";
  /** The result of the induction. The default is `unknown`. */
  readonly outcome?: object;
}

/** `«false|true»` marks where the two models differ. */
export function trap(name: string, model: string, options: TrapOptions = {}): void {
  const { claim = claimOf(model), header = "", effort, set, verdict, outcome = { status: "unknown" } } = options;
  it(name, async () => {
    const both = `${header}model Trap\n${model}`;
    const [broken, control] = [sideOf(both, false), sideOf(both, true)];
    const checked = async (text: string) =>
      (await check({ file: "trap.spec", text }, { set, only: [claim], workers: 1, audit: "off" })).verdict;
    expect({
      broken: [await checked(broken), await induced(broken, claim, effort)],
      control: [await checked(control), await induced(control, claim, effort)],
    }).toMatchObject({
      broken: [verdict ?? (claim === "deadlock" ? "deadlock" : "violated"), outcome],
      control: ["holds", { status: "proved" }],
    });
  });
}
