/** The commands of `check cluster registry`. */
import type { Command, CommandClient, Protocol } from "lockstep";
import { ask, type Call, pause, read, readMembers, write } from "./client.ts";
import type { AuditEvent, Members, Operation, Value } from "./machine.ts";
import { alarms, metrics } from "./monitor.ts";
import { eventText, instancesText, memberText, textOf } from "./reports.ts";
import { lease } from "./timing.ts";
import { advance, type View } from "./watcher.ts";

/** How long to wait for an agent or a watcher, and for a registration to take effect, in milliseconds. */
const timeout = 10_000;

/** A word is a JSON number, boolean, string or null if it can be, and text otherwise. */
function parseValue(word: string): Value | null {
  try {
    const value = JSON.parse(word);
    return (typeof value === "object" && value !== null) || Math.abs(value) === Infinity ? word : value;
  } catch {
    return word;
  }
}

const userOf = ({ user = "admin" }: CommandClient): string | null => (user === "admin" ? null : user);

/** A refusal is an answer like any other, so it does not affect the exit code. */
function* change(client: CommandClient, operation: Operation): Call<string> {
  const receipt = yield* write(client, userOf(client), operation);
  if (!receipt) return undefined;
  const denial = `${client.user} may not ${"key" in operation ? "write" : operation.type === "permit" ? "change rights" : "change roles"}`;
  const text = { Done: "ok", Denied: `denied: ${denial}`, Conflict: "conflict: the setting has another value" };
  return `${text[receipt.outcome]} (revision ${receipt.revision})`;
}

const newValueOf = (word: string, client: CommandClient): Value =>
  parseValue(word) ?? client.reject("a setting cannot be set to null", "`delete KEY` removes a setting");

/** Asks an agent to offer a service or to leave, and waits until the registry has recorded that. */
function* offer(client: CommandClient, agent: string, service: string | null): Call<string> {
  const agents = client.nodes.Agent!;
  if (!agents.includes(agent)) client.reject(`\`${agent}\` is not an agent`, `the agents are ${agents.join(", ")}`);
  if (userOf(client) !== null) client.reject("only admin may send commands to an agent");
  const request = { type: "offer", service };
  const answer = yield* ask<{ generation: number }>(client, agent, request, "offering", timeout);
  if (!answer) return client.fail(`${agent} does not answer`);
  for (const end = client.now() + timeout; client.now() < end; yield* pause(client, 50)) {
    const member = (yield* readMembers(client))?.[agent];
    if (!member) return undefined;
    if (member.service === service && !member.failed) return memberText(agent, member);
    if (member.generation > answer.generation) break;
  }
  return client.fail(`the registry has not accepted registration ${answer.generation} of ${agent}`);
}

const set: Command = {
  usage: "set KEY VALUE",
  help: "write a setting; `USER: set …` does so as that user",
  run: ([key, value], client) => change(client, { type: "put", key: key!, value: newValueOf(value!, client) }),
};

const permit = (name: string, allowed: boolean): Command => ({
  usage: `${name} USER`,
  help: `${name} the right to write settings`,
  run: ([subject], client) =>
    subject === "admin"
      ? client.reject("admin always has every right")
      : change(client, { type: "permit", subject: subject!, allowed }),
});

const assign = (name: string, allowed: boolean): Command => ({
  usage: `${name} USER ROLE`,
  help: allowed ? "give a role to a user" : "take a role from a user",
  run: ([subject, roleName], client) =>
    subject === "admin"
      ? client.reject("admin always has every right")
      : change(client, { type: "assign", subject: subject!, roleName: roleName!, allowed }),
});

const entitle = (name: string, allowed: boolean): Command => ({
  usage: `${name} ROLE RIGHT`,
  help: `${name} a role to \`write\` settings, or to \`grant\` and revoke that right`,
  run([roleName, word], client) {
    if (word !== "write" && word !== "grant")
      client.reject(`\`${word}\` is not a right`, "the rights are write and grant");
    return change(client, {
      type: "entitle",
      roleName: roleName!,
      right: word === "write" ? "Write" : "Grant",
      allowed,
    });
  },
});

/** Prints each change of a service's instances. If events are missed, the watcher's next full view says so. */
function* watch(client: CommandClient, service: string): Call<string> {
  const to = client.nodes.Watcher![0]!;
  const follow = { type: "follow" };
  // A watcher lags behind the servers, so the first view comes from the leader.
  const first = yield* read<{ revision: number; members: Members }>(client, { of: "members" });
  if (!first) return undefined;
  if (!(yield* ask(client, to, follow, "notification", timeout))) return client.fail(`${to} does not answer`);
  let seen: View = { revision: first.revision, view: first.members };
  const print = ({ revision, view }: View, note = "") =>
    client.print(`watch ${instancesText(view, service)} (revision ${revision}${note})`);
  print(seen);
  client.detach();
  for (let renewal = client.now(); ; ) {
    const isDue = client.now() >= renewal;
    if (isDue) renewal = client.now() + lease;
    const message: { notification?: Parameters<typeof advance>[1] } | undefined = yield {
      ...(isDue ? { to, request: follow } : {}),
      within: Math.max(1, renewal - client.now()),
    };
    const notification = message?.notification;
    if (notification?.type === "Reset" && notification.revision > seen.revision) {
      const skipped = `, skipping from ${seen.revision}`;
      seen = advance(seen, notification)!;
      print(seen, skipped);
    }
    for (const event of notification?.type === "Changes" ? notification.events : []) {
      if (event.revision !== seen.revision + 1) continue;
      const before = instancesText(seen.view, service);
      seen = advance(seen, { type: "Changes", after: seen.revision, events: [event] })!;
      if (instancesText(seen.view, service) !== before) print(seen);
    }
  }
}

export const commands: Protocol["commands"] = {
  register: {
    usage: "register SERVICE AGENT",
    help: "make an agent offer a service",
    run: ([service, agent], client) => offer(client, agent!, service!),
  },
  deregister: {
    usage: "deregister AGENT",
    help: "make an agent withdraw its service",
    run: ([agent], client) => offer(client, agent!, null),
  },
  lookup: {
    usage: "lookup SERVICE",
    help: "list the live instances of a service",
    *run([service], client) {
      const members = yield* readMembers(client);
      return members && instancesText(members, service!);
    },
  },
  watch: {
    usage: "watch SERVICE",
    help: "print the instances of a service whenever they change",
    run: ([service], client) => watch(client, service!),
  },
  members: {
    usage: "members",
    help: "list the agents that have registered",
    *run(_, client) {
      const members = yield* readMembers(client);
      if (!members) return undefined;
      const known = Object.entries(members).filter(([, { generation }]) => generation > 0);
      return known.length > 0 ? known.map(([agent, member]) => memberText(agent, member)) : "no members";
    },
  },
  set,
  put: { ...set, usage: "put KEY VALUE", help: "the same as `set`" },
  delete: {
    usage: "delete KEY",
    help: "remove a setting",
    run: ([key], client) => change(client, { type: "put", key: key!, value: null }),
  },
  cas: {
    usage: "cas KEY EXPECTED VALUE",
    help: "write a setting if it has the expected value, which may be null",
    run: ([key, expected, value], client) =>
      change(client, { type: "cas", key: key!, expected: parseValue(expected!), value: newValueOf(value!, client) }),
  },
  get: {
    usage: "get KEY",
    help: "read a setting",
    *run([key], client) {
      const found = yield* read<{ readonly value: Value | null }>(client, { of: "setting", key: key! });
      return found && textOf(found.value);
    },
  },
  grant: permit("grant", true),
  revoke: permit("revoke", false),
  assign: assign("assign", true),
  unassign: assign("unassign", false),
  allow: entitle("allow", true),
  disallow: entitle("disallow", false),
  audit: {
    usage: "audit [COUNT]",
    help: "print the latest events (default: 20)",
    *run([word = "20"], client) {
      if (!/^[1-9]\d{0,8}$/.test(word)) client.reject(`\`${word}\` is not a number of events`, "try `audit 50`");
      const count = Number(word);
      let [compacted, events] = [0, [] as AuditEvent[]];
      do {
        const query = {
          of: "audit",
          count: count - events.length,
          ...(events[0] && { upTo: events[0].revision - 1 }),
        } as const;
        const page = yield* read<{ compacted: number; events: AuditEvent[] }>(client, query);
        if (!page) return undefined;
        [compacted, events] = [page.compacted, [...page.events, ...events]];
      } while (events.length < count && (events[0]?.revision ?? 0) > compacted + 1);
      const gap = compacted > 0 && events.length < count ? [`events up to ${compacted} have been discarded`] : [];
      return events.length > 0 ? [...gap, ...events.map(eventText)] : "no events";
    },
  },
  alarms,
  metrics,
};
