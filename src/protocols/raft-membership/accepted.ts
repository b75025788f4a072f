/** The requests that a cluster accepts from clients. */
import type { Requests } from "lockstep";
import { accepted as raft } from "../raft/accepted.ts";

export const accepted: Requests = (is, me) => ({
  Server: {
    ...raft(is, me).Server,
    reconfigure: { members: is.list(is.text) },
    addServer: { server: is.text },
    removeServer: { server: is.text },
  },
});
