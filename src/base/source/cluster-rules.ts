/** Diagnostic rules for nodes that run as operating system processes: addresses, data folders, keys and traces. */
import type { Rule } from "./rule.ts";

export const clusterRules = {
  "unusable-address": {
    title: "A node cannot listen on its address",
    explanation:
      "Each node listens on the address given for it in `--peers`. Another program may be using that address, perhaps a node that is still running.\n\n    check node ./my-lock --node 1 --peers :7001,:7002,:7003 --data one\n\n`:7001` means port 7001 on this machine.",
  },
  "unusable-data": {
    title: "A node cannot use this data folder",
    explanation:
      "A node stores its durable state in its data folder. It refuses to start if the folder belongs to another node or another cluster, or if its log is missing, truncated or corrupt, because it could then silently break the protocol's guarantees. A torn write at the end of the log after a crash is not corruption: nothing depends on it, so it is truncated.\n\nAfter a loss, restore the folder from an up-to-date copy. If the protocol tolerates a lost disk, create the file `start-empty` in the folder instead, and the node starts without its data.",
  },
  "unusable-key": {
    title: "The cluster key cannot be used",
    explanation:
      "The nodes and clients of a cluster authenticate with a shared key, which is the content of a file of at least 32 bytes. Any user who can read the file can connect, so it is rejected if other users of the machine can read it.\n\n    chmod 600 data/key\n\nIf the file does not exist, it is created.",
  },
  "unusable-trace": {
    title: "A trace cannot be written, resumed or merged",
    explanation:
      "A restarted node appends to its existing trace file, so that file must be a trace of the same node. `conform` and `merge` combine the traces of one run: one for each node, and at most one with client operations.",
  },
} as const satisfies Record<string, Rule>;
