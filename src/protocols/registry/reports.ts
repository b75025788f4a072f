/** Formats members, audit events and alarms for the shell. */
import { type AuditEvent, type Change, isLive, type Member, type Members } from "./machine.ts";

/** Quotes a string unless it is a plain word, so that `"5"` differs from `5` and no value can imitate another line. */
export const textOf = (value: unknown): string =>
  typeof value === "string" && /^(?!(?:true|false|null)$)[\p{L}_][\p{L}\d_./-]*$/u.test(value)
    ? value
    : JSON.stringify(value);

const instancesOf = (members: Members, service: string): readonly string[] =>
  Object.keys(members).filter((agent) => members[agent]!.service === service && isLive(members[agent]!));

export const instancesText = (members: Members, service: string): string =>
  `${textOf(service)}: ${instancesOf(members, service).join(", ") || "no instances"}`;

export const memberText = (agent: string, { service, failed }: Member): string =>
  service === null ? `${agent} has left` : `${agent} (${textOf(service)}) ${failed ? "has failed" : "is up"}`;

function changeText(change: Change): string {
  if (change.type === "update") return memberText(change.agent, change.member);
  const user = textOf(change.user ?? "admin");
  if (change.type === "permit") return `${user}: ${change.allowed ? "grant" : "revoke"} ${textOf(change.subject)}`;
  if (change.type === "assign")
    return `${user}: ${change.allowed ? "assign" : "unassign"} ${textOf(change.subject)} ${textOf(change.roleName)}`;
  if (change.type === "entitle")
    return `${user}: ${change.allowed ? "allow" : "disallow"} ${textOf(change.roleName)} ${textOf(change.right).toLowerCase()}`;
  if (change.value === null) return `${user}: delete ${textOf(change.key)}`;
  const values = change.type === "cas" ? [change.key, change.expected, change.value] : [change.key, change.value];
  return `${user}: ${change.type === "cas" ? "cas" : "set"} ${values.map(textOf).join(" ")}`;
}

export const eventText = ({ revision, change, outcome }: AuditEvent): string =>
  `${revision}  ${changeText(change)}${outcome === "Done" ? "" : ` (${outcome.toLowerCase()})`}`;

/** An alarm for each failed member, and for each service of which at most half of the instances are up. */
export function alarmsOf(members: Members): readonly string[] {
  const failed = Object.entries(members).filter(([, member]) => member.failed);
  const services = [...new Set(failed.map(([, { service }]) => service!))];
  return [
    ...failed.map(([agent, member]) => memberText(agent, member)),
    ...services.flatMap((service) => {
      const all = Object.values(members).filter((member) => member.service === service).length;
      const up = instancesOf(members, service).length;
      return 2 * up > all ? [] : [`${textOf(service)} is ${up > 0 ? "degraded" : "down"}: ${up} of ${all} up`];
    }),
  ];
}
