/** Plants damages in copies of etcd's logs. The lines are parsed here again, independently of the example's mapping. */

/** The text of each file. */
export type Logs = ReadonlyMap<string, string>;

const patterns = {
  follower: /"msg":"(?<id>\w+) became follower at term (?<term>\d+)"/,
  candidate: /"msg":"(?<id>\w+) became candidate at term (?<term>\d+)"/,
  leader: /"msg":"(?<id>\w+) became leader at term (?<term>\d+)"/,
  cast: /"msg":"(?<id>\w+) .* cast MsgVote for (?<peer>\w+) .* at term (?<term>\d+)"/,
  counted: /"msg":"(?<id>\w+) received MsgVoteResp from (?!\1 )(?<peer>\w+) at term (?<term>\d+)"/,
  recognized: /"msg":"raft.node: (?<id>\w+) (?:elected leader|changed leader .* to) (?<peer>\w+) at term (?<term>\d+)"/,
  restart: /"msg":"restarting local member".*"local-member-id":"(?<id>\w+)"/,
};
type Kind = keyof typeof patterns;

/** A line about an election or a restart. */
interface Event {
  readonly kind: Kind;
  readonly id: string;
  readonly peer?: string;
  readonly term: number;
  readonly file: string;
  /** The position of the line in the undamaged file. */
  readonly index: number;
  readonly ts: string;
}

/** Each edit is a line of the undamaged logs, followed by the lines that take its place. */
type Edits = readonly (readonly [Event, ...Event[]])[];
interface Damage {
  readonly edits: Edits;
  /** The first line that cannot happen. */
  readonly culprit: Event;
}

class Run {
  /** The events of each file in turn. */
  readonly events: readonly Event[];

  constructor(logs: Logs) {
    this.events = [...logs].flatMap(([file, text]) =>
      text.split("\n").flatMap((line, index) =>
        Object.entries(patterns).flatMap(([kind, pattern]) => {
          const found = pattern.exec(line)?.groups;
          return found ? { ...found, kind, term: Number(found.term), file, index, ts: JSON.parse(line).ts } : [];
        }),
      ),
    );
  }

  all(wanted: Partial<Event>): readonly Event[] {
    return this.events.filter((event) => Object.entries(wanted).every(([name, value]) => event[name] === value));
  }

  has(wanted: Partial<Event>): boolean {
    return this.all(wanted).length > 0;
  }

  /** Returns the member that a line does not mention. */
  third({ id, peer }: Event): string {
    return this.events.find((event) => event.id !== id && event.id !== peer)!.id;
  }

  /** Returns the next event of the same member. */
  after(event: Event): Event | undefined {
    return this.all({ id: event.id }).find(({ index }) => index > event.index);
  }

  /** Returns a member's last change of role before an event. */
  roleBefore(event: Event): Event | undefined {
    return this.all({ id: event.id }).findLast(({ kind, index }) => index < event.index && isRole(kind));
  }

  /** Returns the counted votes that make a leader. */
  get decidingVotes(): readonly Event[] {
    return this.all({ kind: "counted" }).filter((counted) => this.after(counted)?.kind === "leader");
  }

  /** Returns the last event of each member. */
  get ends(): readonly Event[] {
    return [...new Map(this.events.map((event) => [event.id, event])).values()];
  }

  /** Returns a line that is written after all others. */
  later(end: Event, changes: Partial<Event>): Event {
    const time = Math.max(...this.events.map(({ ts }) => Date.parse(ts)));
    return { ...end, ts: new Date(time + 1000).toISOString(), ...changes };
  }
}

const isRole = (kind: Kind): boolean => ["follower", "candidate", "leader"].includes(kind);

function replace(event: Event, changes: Partial<Event>): Damage {
  const culprit = { ...event, ...changes };
  return { edits: [[event, culprit]], culprit };
}

function insertAfter(event: Event, changes: Partial<Event>): Damage {
  const culprit = { ...event, ...changes };
  return { edits: [[event, event, culprit]], culprit };
}

/** Appends an election with two candidates. The third member votes for one, and then writes the lines of `more`. */
function splitVote(run: Run, more: (rival: string, term: number) => readonly Partial<Event>[]): Damage {
  const term = Math.max(...run.events.map((event) => event.term || 0)) + 1;
  const [one, rival, voter] = run.ends;
  const append = (end: Event, ...lines: readonly Partial<Event>[]): [Event, ...Event[]] => [
    end,
    end,
    ...lines.map((line) => run.later(end, { term, ...line })),
  ];
  const campaigns = [one, rival].map((end) => append(end, { kind: "follower", term: term - 1 }, { kind: "candidate" }));
  const added = more(rival.id, term);
  const votes = append(voter, { kind: "follower" }, { kind: "cast", peer: one.id }, ...added);
  return { edits: [...campaigns, votes], culprit: votes.at(-1) };
}

/** Each function returns the damage at every place where it can be planted. */
type Catalogue = Record<string, (run: Run) => readonly Damage[]>;

/** The culprit contradicts the earlier lines of its own member. */
const contradictions: Catalogue = {
  "two leaders in one term": (run) =>
    run
      .all({ kind: "recognized" })
      .filter(({ id, peer }) => id !== peer)
      .map((event) => insertAfter(event, { kind: "leader" })),

  "a double vote": (run) => [splitVote(run, (peer) => [{ kind: "cast", peer }])],

  "a vote that is forgotten over a restart": (run) => [
    splitVote(run, (peer) => [{ kind: "restart" }, { kind: "follower" }, { kind: "cast", peer }]),
  ],

  "a candidate that votes for its rival": (run) =>
    run.all({ kind: "cast" }).flatMap((cast) => {
      const follows = run.roleBefore(cast)!;
      const earlier = run.roleBefore(follows)!;
      if (earlier.kind === "leader" || earlier.term !== cast.term - 1) return [];
      return { ...replace(follows, { kind: "candidate" }), culprit: cast };
    }),

  "a term that goes back": (run) =>
    run
      .all({ kind: "follower" })
      .filter((event) => event.term > 1 && run.roleBefore(event)!.term === event.term - 1)
      .map((event) => insertAfter(event, { term: event.term - 1 })),

  "a term that is forgotten over a restart": (run) =>
    run
      .all({ kind: "restart" })
      .map((restart) => run.after(restart)!)
      .map((event) => replace(event, { term: event.term - 1 })),

  "a candidate that keeps its term": (run) =>
    run.all({ kind: "candidate" }).map((event) => replace(event, { term: event.term - 1 })),

  "a leader without a majority": (run) =>
    run.decidingVotes.map((counted) => ({ edits: [[counted]], culprit: run.after(counted) })),

  "a leader that is announced before its vote arrives": (run) =>
    run.decidingVotes.map((counted) => {
      const leads = run.after(counted)!;
      const culprit = { ...leads, ts: counted.ts };
      return { edits: [[counted, culprit, counted], [leads]], culprit };
    }),

  "a leader that stays leader over a restart": (run) =>
    run
      .all({ kind: "restart" })
      .filter((restart) => run.roleBefore(restart)!.kind === "leader")
      .map((restart) => replace(run.after(restart)!, { kind: "leader" })),

  // A restart without a line would explain this.
  "a leader that starts an election": (run) =>
    run.ends
      .filter((end) => end.kind === "recognized" && end.peer === end.id)
      .map((end) => insertAfter(end, run.later(end, { kind: "candidate", term: end.term + 1 }))),
};

/** The culprit needs a message that was never sent. */
const missingMessages: Catalogue = {
  "a vote for a member that is not a candidate": (run) =>
    run
      .all({ kind: "cast" })
      .filter((cast) => !run.has({ kind: "candidate", id: run.third(cast), term: cast.term }))
      .map((cast) => replace(cast, { peer: run.third(cast) })),

  "a vote in an earlier term": (run) => run.all({ kind: "cast" }).map((cast) => replace(cast, { term: cast.term - 1 })),

  "a term that no election began": (run) =>
    run.all({ kind: "follower" }).map((event) => replace(event, { term: event.term + 1000 })),

  "a vote that was never cast": (run) =>
    run.all({ kind: "counted" }).map((culprit) => ({
      edits: run.all({ kind: "cast", id: culprit.peer, term: culprit.term }).map((cast) => [cast]),
      culprit,
    })),

  "a vote that is counted for the wrong voter": (run) =>
    run
      .all({ kind: "counted" })
      .filter((event) => !run.has({ kind: "cast", id: run.third(event), peer: event.id, term: event.term }))
      .map((event) => replace(event, { peer: run.third(event) })),

  "a follower of a member that was not elected": (run) =>
    run
      .all({ kind: "recognized" })
      .filter(({ id, peer }) => id !== peer)
      .map((event) => replace(event, { peer: run.third(event) })),
};

export interface Planted {
  readonly logs: Logs;
  /** The culprit's position in these logs. */
  readonly file: string;
  readonly line: number;
  readonly lacksMessage: boolean;
}

/** Plants each damage at the middle one of its places. `unplaced` names those that have none. */
export function plantDamages(logs: Logs) {
  const run = new Run(logs);
  const damages = new Map<string, Planted>();
  const unplaced: string[] = [];
  for (const [name, find] of Object.entries({ ...contradictions, ...missingMessages })) {
    const places = find(run);
    if (places.length === 0) unplaced.push(name);
    else damages.set(name, { ...apply(logs, places[places.length >> 1]!), lacksMessage: name in missingMessages });
  }
  return { damages, unplaced };
}

/** Returns the logs with the election that some damages append, but without their second vote. */
export const withSplitVote = (logs: Logs): Logs =>
  apply(
    logs,
    splitVote(new Run(logs), () => []),
  ).logs;

function apply(logs: Logs, { edits, culprit }: Damage) {
  const damaged = new Map<string, string>();
  let line = 0;
  for (const [file, text] of logs) {
    const original = text.split("\n");
    const lines = original.flatMap((unchanged, index) => {
      const isHere = (event: Event) => event.file === file && event.index === index;
      const edit = edits.find(([event]) => isHere(event));
      if (!edit) return { text: unchanged, isCulprit: isHere(culprit) };
      const [old, ...added] = edit;
      return added.map((event) => ({ text: event === old ? unchanged : lineOf(event), isCulprit: event === culprit }));
    });
    damaged.set(file, lines.map(({ text }) => text).join("\n"));
    if (file === culprit.file) line = lines.findIndex(({ isCulprit }) => isCulprit) + 1;
  }
  return { logs: damaged, file: culprit.file, line };
}

function lineOf({ kind, id, peer, term, ts }: Event): string {
  const line = (msg: string, fields = {}) => JSON.stringify({ level: "info", ts, msg, ...fields });
  if (kind === "restart") return line("restarting local member", { "local-member-id": id });
  if (kind === "counted") return line(`${id} received MsgVoteResp from ${peer} at term ${term}`);
  if (kind === "recognized") return line(`raft.node: ${id} elected leader ${peer} at term ${term}`);
  if (kind === "cast")
    return line(
      `${id} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${peer} [logterm: 1, index: 3] at term ${term}`,
    );
  return line(`${id} became ${kind} at term ${term}`);
}
