/** Tests which calls are chosen to overlap, and in which states. The model plays the system, so no timing is involved. */
import { describe, expect, it } from "vitest";
import { groupBy } from "../../../../src/base/support/index.ts";
import { createRandom } from "../../../../src/conformance/simulation/index.ts";
import { Calls, membersOf } from "../../../../src/conformance/system/calls.ts";
import { bindSystem, Positions } from "../../../../src/conformance/system/index.ts";
import { Overlaps } from "../../../../src/conformance/system/overlaps.ts";
import { machineOf } from "../../../unit/checker/interpreter/spec.ts";

/** Lists the overlaps among the first 1,000 calls, each with its first two calls and the variables before them. */
function overlapsOf(seed: number, text: string, handlers: string, others: object = {}, mayEndEarly = false) {
  const machine = machineOf(`model M\n${text}\n`);
  const actions = Object.fromEntries(handlers.split(" ").map((name) => [name, Object]));
  const binding = bindSystem(machine.model, { start: Object, shows: Object, actions, ...others }, []);
  const [positions, random] = [new Positions(machine, binding, 10_000), createRandom(seed)];
  const timing = { durationOf: () => 1, hasWaited: () => true, operationsOf: () => ({ all: 0, writes: 0 }) };
  const overlaps = new Overlaps(positions, new Calls(machine, binding.handled), timing);
  const found = [];
  for (let calls = 0; calls < 1000; ) {
    let position = positions.initial[0];
    const moves = overlaps.script(random, { mayEndEarly })(position);
    for (let next = moves.next(); !next.done && calls < 1000; next = moves.next(position)) {
      const { call, outcomes } = next.value;
      const members = membersOf(call).map(({ handled, self, args }) => ({ name: handled.handler, self, args }));
      const pair = members.slice(0, 2).sort((one, other) => one.name.localeCompare(other.name));
      const state = Object.fromEntries(binding.compared.map(({ variable }, at) => [variable.name, position.view[at]]));
      if (call.partners) found.push({ names: pair.map(({ name }) => name).join(" "), pair, state });
      calls += members.length;
      position = random.pick(outcomes);
    }
  }
  return found;
}

const bank = (accounts: number) => `type Account = 1..${accounts}
  state balance: Map<Account, 0..20> = { account: 3 for account in Account }
  ghost seen: 0..20 = 0
  action deposit(account in Account) bound balance[account] < 20 { balance[account] += 1 }
  action withdraw(account in Account) when balance[account] > 0 { balance[account] -= 1 }
  action read(account in Account) { seen := balance[account] }`;

describe.each([1, 2])("with seed %i", (seed) => {
  it("gives each conflicting pair of actions a like share, however many calls it has", () => {
    const text = `${bank(8)}
      state isOpen: Bool = False
      action toggle { isOpen := not isOpen }`;
    const overlaps = overlapsOf(seed, text, "deposit withdraw read toggle", { answers: ["seen"] });
    const ofOneAccount = overlaps.filter(({ pair: [one, other] }) => one.args[0] === other.args[0]);
    const counts = groupBy(ofOneAccount, ({ names }) => names);
    const ofDeposit = ["deposit deposit", "deposit read", "deposit withdraw"];
    const conflicting = [...ofDeposit, "read withdraw", "withdraw withdraw", "toggle toggle"];
    const shares = conflicting.map((names) => counts.get(names).length / overlaps.length);
    // A deposit enables a withdrawal, and such a conflict gets fewer overlaps.
    expect(Math.min(...shares)).toBeGreaterThan(0.08);
    // Two withdrawals get more, because the last unit needs a route.
    expect(Math.max(...shares)).toBeLessThan(0.2);
  });

  it("gives a share to each pair of calls that the model thinks independent", () => {
    const overlaps = overlapsOf(seed, `${bank(8)}\naction compact { }`, "deposit withdraw read compact", {
      answers: ["seen"],
    });
    const apart = overlaps.filter(({ pair: [one, other] }) => one.args[0] !== other.args[0]);
    const counts = groupBy(apart, ({ names }) => names);
    const withWrite = ["compact deposit", "compact withdraw", "deposit deposit", "deposit read", "deposit withdraw"];
    // Three pairs of reads divide the independent share with these seven.
    for (const names of [...withWrite, "read withdraw", "withdraw withdraw"])
      expect(counts.get(names).length / overlaps.length, names).toBeGreaterThan(0.014);
    expect(apart.length / overlaps.length).toBeLessThan(0.4);
  });

  it("ends runs early for a conflict that occurs once in each", () => {
    const text = `state owner: 0..3 = 0
      state plan: 1..3 = 1
      action create(user in 1..3) when owner = 0 { owner := user }
      action choose(next in 1..3) when owner != 0 { plan := next }`;
    const overlaps = overlapsOf(seed, text, "create choose", {}, true);
    const contended = overlaps.filter(({ names, state }) => names === "create create" && state.owner === 0);
    expect(contended.length / overlaps.length).toBeGreaterThan(0.25);
  });

  it("empties one of 100 accounts, to overlap two withdrawals of its last unit", () => {
    const overlaps = overlapsOf(seed, bank(100), "deposit withdraw read", { answers: ["seen"] });
    const sameKey = overlaps.filter(({ pair: [one, other] }) => one.args[0] === other.args[0]);
    const ofLastUnit = sameKey.filter(
      ({ names, pair, state }) => names === "withdraw withdraw" && state.balance.entries.get(pair[0].args[0]) === 1,
    );
    expect(sameKey.length / overlaps.length).toBeGreaterThan(0.6);
    expect(ofLastUnit.length).toBeGreaterThan(20);
  });

  it.each([
    ["disables", "and len(seated) < 20 { insert guest into seated; isSeated := True }"],
    ["changes the answer of", "{ if len(seated) < 20 { insert guest into seated; isSeated := True } }"],
  ])("goes to the last of 20 seats, where one booking %s another", (_, rest) => {
    const text = `type Guest = 1..25
      state seated: Set<Guest> = {}
      ghost isSeated: Bool = False
      action book(guest in Guest) when guest notin seated ${rest}
      action cancel(guest in Guest) when guest in seated { remove guest from seated }`;
    const ofLastSeat = overlapsOf(seed, text, "book cancel", { answers: ["isSeated"] }).filter(
      ({ names, pair, state: { seated } }) =>
        names === "book book" && seated.size === 19 && seated.union(pair.map(({ args }) => args[0])).size === 21,
    );
    expect(ofLastSeat.length).toBeGreaterThan(10);
  });

  it("returns to a conflict that random arguments rarely have", () => {
    const text = `type Team = 1..4
      type User = 1..8
      state members: Map<Team, Set<User>> = { team: {1} for team in Team }
      action join(team in Team, user in User) { insert user into members[team] }
      action leave(team in Team, user in User) when user in members[team] and len(members[team]) > 1 {
        remove user from members[team]
      }`;
    const leaves = overlapsOf(seed, text, "join leave").filter(({ names }) => names === "leave leave");
    const ofLastTwo = leaves.filter(({ pair: [{ args: one }, { args: other }], state: { members } }) => {
      const team = members.entries.get(one[0]);
      return one[0] === other[0] && team.size === 2 && team.subtract([one[1], other[1]]).size === 0;
    });
    expect(ofLastTwo.length / leaves.length).toBeGreaterThan(0.1);
  });

  it("finds a conflict that only an urgent action brings about", () => {
    const text = `type Job = 1..50
      state queued: Set<Job> = {}
      state finished: Set<Job> = {}
      ghost isFinished: Bool = False
      action submit(job in Job) { insert job into queued }
      urgent action work(job in queued) { remove job from queued; insert job into finished }
      action poll(job in Job) { isFinished := job in finished }`;
    const overlaps = overlapsOf(seed, text, "submit poll", { answers: ["isFinished"] });
    const ofNewJob = overlaps.filter(
      ({ names, pair: [poll, submit], state }) =>
        names === "poll submit" && poll.args[0] === submit.args[0] && !state.finished.has(poll.args[0]),
    );
    expect(ofNewJob.length / overlaps.length).toBeGreaterThan(0.3);
  });

  it("aims a crash at each kind of write on the same process", () => {
    const text = `state n: 0..9 = 0
      ghost seen: 0..9 = 0
      process Node as node[1..3] {
        action put(value in 0..9) { n := value }
        action flip { n := 9 - n }
        action get { seen := n }
      }
      fault crash { total: 3 }`;
    const overlaps = overlapsOf(seed, text, "put flip get crash restart", { answers: ["seen"] });
    const crashes = overlaps.filter(({ names }) => names.startsWith("crash"));
    const aimed = crashes.filter(({ pair: [crash, call] }) => crash.self === call.self);
    expect(crashes.length).toBeGreaterThan(20);
    for (const write of ["put", "flip"])
      expect(aimed.filter(({ names }) => names === `crash ${write}`).length / crashes.length).toBeGreaterThan(0.25);
  });
});
