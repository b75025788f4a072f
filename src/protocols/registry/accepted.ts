/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";
import { accepted as raft } from "../raft/accepted.ts";

export const accepted: Requests = (is, me) => {
  const { clientRequest: _, ...consensus } = raft(is, me).Server!;
  const call = { client: is.text, sequence: is.integer(1) };
  const change = { ...call, user: is.nullable(is.text) };
  const put = { ...change, key: is.scalar, value: is.any };
  const access = { ...change, allowed: is.boolean };
  return {
    Server: {
      ...consensus,
      put,
      cas: { ...put, expected: is.any, structural: is.optional(is.boolean, true) },
      permit: { ...access, subject: is.text },
      assign: { ...access, subject: is.text, roleName: is.text },
      entitle: { ...access, roleName: is.text, right: is.oneOf(["Write", "Grant"]) },
      read: {
        ...call,
        query: is.cases("of", {
          setting: { key: is.scalar },
          members: {},
          audit: { count: is.integer(), upTo: is.optional(is.integer()) },
        }),
      },
      probe: { peer: is.oneOf(me.nodes.Server) },
      ping: {},
    },
    Agent: { offer: { service: is.optional(is.nullable(is.name)) } },
    Watcher: { follow: {}, subscribe: { server: is.oneOf(me.nodes.Server) } },
  };
};
