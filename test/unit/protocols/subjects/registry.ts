/** Test settings for the service registry. */
import { plantedBugs } from "../../../../src/protocols/registry/planted-bugs.ts";
import { searches } from "../../../../src/protocols/registry/searches.ts";
import type { Subject } from "../subject.ts";

export const registry: Subject = {
  code: ["agent.ts", "leases.ts", "links.ts", "machine.ts", "requests.ts", "server.ts", "watcher.ts", "watches.ts"],
  named: {
    small: 213,
    registrations: 7971,
    "two-agents": 460,
    "new-leader": 662,
    settings: 136,
    rights: 319,
    roles: 482,
    "two-roles": 318,
    links: 37,
    "two-links": 129,
    watches: 81_618,
    restart: 23832,
    snapshots: 620,
  },
  // The second is `watches` without duplicates.
  searches: ["small", [{ Watches: true }, 5088, searches!.watches!.within]],
  seeds: 100,
  traced: [1],
  cluster: {
    // Every server is killed once, so the leader is too.
    script:
      "register web a1; watch web; grant ann; ann: set limit 4; kill s1; load 6 2; start s1; kill s2; kill s3; start s2; " +
      "kill a1; revoke ann; ann: set limit 5; get limit; alarms; metrics; audit 100",
    answers:
      /^denied: ann may not write.*^4$.*^alarm: s3 does not answer$.*^alarm: a1 \(web\) has failed$.*^servers: 2 of 3 up$.*^connections: 1 of 3 up$.* ann: set limit 5 \(denied\)$/ms,
  },
  bugs: plantedBugs,
  explained: {
    "server.ts server: drop field 3": { kind: "missed", why: "only the shell of a cluster calls `status`" },
    "server.ts server: drop field 10": { kind: "missed", why: "only the shell of a cluster calls `status`" },
  },
};
