/** Tests steps of code that stand for many model actions: how they are matched, limited, named and explained. */
import { describe, expect, it } from "vitest";
import { lockstep, type Process, simulate } from "../../../../src/index.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";

const model = new URL("long-steps.spec", import.meta.url).pathname;
const dialLock = new URL("dial-lock.spec", import.meta.url).pathname;

/** Far fewer states than there are subsets of the peers. */
const maxMatchStates = 60;

const peersOf = (count: number) => Array.from({ length: count }, (_none, at) => `p${at + 1}`);

function candidate(termFor: (peer: string) => number = () => 1, action?: readonly string[]): Process {
  return {
    inputs: () => [{ type: "timeout", from: "client" }],
    recover: () => ({ term: 0, asked: [] }),
    step: (state, { type }, { parameters: { Peers, Remembers } }) => {
      if (type !== "timeout" || state.term > 0) return undefined;
      const peers = peersOf(Peers as number);
      const send = peers.map((to) => ({ type: "Ask", to, term: termFor(to) }));
      return { state: { term: 1, asked: Remembers ? peers : [] }, send, action };
    },
  };
}

const follower = (change: (upTo: number) => object): Process => ({
  inputs: () => [],
  recover: () => ({ committed: 0, applied: 0 }),
  step: (_state, { type, upTo }) => (type === "Commit" ? { state: change(upTo as number) } : undefined),
});

const oneLine = async (text: Promise<string>) => (await text).replace(/\s+/g, " ");

describe.each([false, true])("a timeout and a request to each peer, Remembers=%s", { tags: "slow" }, (Remembers) => {
  it.each([4, 8, 24])("is matched with %i peers", async (Peers) => {
    const result = await lockstep(model, { Candidate: candidate() }, { set: { Peers, Remembers }, maxMatchStates });
    expect(result.never).toEqual([Remembers ? "ask" : "askOnce"]);
  });

  it("is rejected if one of 24 requests is wrong, and the send is blamed", async () => {
    const wrong = candidate((peer) => (peer === "p17" ? 0 : 1));
    const text = await oneLine(
      failureOf(model, { Candidate: wrong }, { set: { Peers: 24, Remembers }, maxMatchStates }),
    );
    expect(text).toContain("messages in flight candidate→p17 Ask{term: 0} candidate→p17 Ask{term: 1}");
    expect(text).toContain(
      Remembers
        ? "askOnce must send the same messages as the code (line 18)"
        : "ask must send the same messages as the code (line 15)",
    );
  });
});

describe("applying 28 entries in one step", () => {
  it("is matched", async () => {
    const Follower = follower((upTo) => ({ committed: upTo, applied: upTo }));
    expect(await lockstep(model, { Follower }, { maxMatchStates })).toMatchObject({ never: [] });
  });

  it("is rejected if it applies one more, and the assignment is blamed", async () => {
    const Follower = follower((upTo) => ({ committed: upTo, applied: upTo + 1 }));
    const text = await oneLine(failureOf(model, { Follower }));
    expect(text).toContain("follower.applied 29 28");
    expect(text).toContain("apply ×28");
    expect(text).toContain("`applied += 1` in apply (line 39) must set it to 29");
  });

  it("blames an assignment in a procedure, and not the last action", async () => {
    const Follower = follower((upTo) => ({ committed: upTo + 1, applied: upTo }));
    expect(await oneLine(failureOf(model, { Follower }))).toContain(
      "`committed := index` in commitUpTo (line 37) must set it to 29",
    );
  });

  it("names the condition that keeps the model from the assignment", async () => {
    const Follower = follower((upTo) => ({ committed: upTo, applied: 0 }));
    expect(await oneLine(failureOf(model, { Follower }, { set: { UpTo: 30 } }))).toContain(
      "must set it to 30, but is not reached because `index < 30` is false in commitUpTo (line 37)",
    );
  });

  it("does not report a value that is merely out of bounds as a difference", async () => {
    const again: Process = {
      ...candidate(),
      step: ({ term }, { type }) =>
        type === "timeout" ? { state: { term: term + 1, asked: term > 0 ? ["p1"] : [] } } : undefined,
    };
    const text = await oneLine(failureOf(model, { Candidate: again }));
    expect(text).toContain("candidate.asked {p1} {}");
    expect(text).not.toContain("candidate.term");
  });

  it("explains a variable that the code lacks", async () => {
    const Follower = { ...follower(() => ({})), recover: () => ({ committed: 0 }) };
    expect(await oneLine(failureOf(model, { Follower }))).toContain(
      "the state of Follower must have a field applied of the model's type, or compute it in `shows`",
    );
  });
});

describe("the limit on the search for a match", () => {
  const turns = Array.from({ length: 20 }, (_none, at) => (at % 3 === 0 ? "triple" : "double"));
  const opened = turns.reduce((at, turn) => (turn === "double" ? 2 * at : 3 * at + 1) % 100_000, 1);
  const dial = (action?: readonly string[]): Process => ({
    inputs: () => [{ type: "open", from: "client" }],
    matching: "inferred",
    recover: () => ({ position: 1 }),
    step: ({ position }, { type }) =>
      type === "open" && position === 1 ? { state: { position: opened }, action } : undefined,
  });
  const sequences = [["open:", ...Array.from({ length: 7 }, () => ["triple+", "double+"]).flat()]];
  const reason = expect.stringContaining("its limit of 60 states; raise `maxMatchStates`");

  it("makes the result inconclusive", async () => {
    const error = await lockstep(dialLock, { Dial: dial() }, { maxMatchStates, sequences }).catch((problem) => problem);
    expect(error.checks).toMatchObject([{ verdict: "undecided", reason }]);
    expect(error.message).not.toContain("does not conform");
  });

  it("makes a simulation inconclusive", async () => {
    const protocol = { model: dialLock, processes: { Dial: dial() }, maxMatchStates, sequences };
    const error = await simulate(protocol, { seeds: 3 }).catch((problem) => problem);
    expect(error.checks).toContainEqual(expect.objectContaining({ verdict: "undecided", reason }));
    expect(error.checks).not.toContainEqual(expect.objectContaining({ verdict: "violated" }));
  });

  it("is not reached if the step names its actions", async () => {
    expect(await lockstep(dialLock, { Dial: dial(turns) }, { maxMatchStates, sequences })).toMatchObject({ pairs: 2 });
  });

  it("must be a positive integer", async () => {
    expect(await failureOf(dialLock, { Dial: dial() }, { maxMatchStates: 0 })).toContain(
      "a whole number of at least 1",
    );
  });
});

describe("named actions", () => {
  it.each([[["timeout"]], [["ask", "timeout"]], [["timeout", "ask", "ask", "ask", "ask"]]])(
    "may be incomplete or out of order: %j",
    async (names) => {
      expect(await lockstep(model, { Candidate: candidate(undefined, names) })).toMatchObject({ never: ["askOnce"] });
    },
  );

  it("must be part of the match", async () => {
    expect(await oneLine(failureOf(model, { Candidate: candidate(undefined, ["askOnce"]) }))).toContain(
      "labels its step as askOnce, but the matching model actions are: timeout, ask",
    );
  });
});
