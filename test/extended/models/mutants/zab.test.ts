/** Mutants of Zab, each labelled with the step in §IV of the paper whose rule it breaks. */
import { mutants } from "./mutants.ts";

mutants("models/zab.spec", [
  {
    what: "f.1.2: a follower does not record its promise",
    edits: [["      acceptedEpoch := msg.epoch\n      reply AckEpoch", "      reply AckEpoch"]],
    breaks: "does not reach EveryoneDelivers",
    only: ["EveryoneDelivers"],
  },
  {
    what: "f.1.2: a follower promises the same epoch twice",
    edits: [["msg.epoch > acceptedEpoch {", "msg.epoch ≥ acceptedEpoch {"]],
    breaks: "OnePrimaryPerEpoch",
    settings: "MaxGivingUp = 2, MaxLog = 1",
    only: ["OnePrimaryPerEpoch"],
    noticedBy: "epochs",
  },
  {
    what: "l.1.2: the leader keeps its own history",
    edits: [["    history := bestHistory\n", ""]],
    breaks: "PrimaryIntegrity",
    only: ["PrimaryIntegrity"],
  },
  {
    what: "f.2.1: a follower accepts the leader but not its history",
    edits: [["      history := msg.history\n", ""]],
    breaks: "PrefixOfTheEpoch",
    only: ["PrefixOfTheEpoch"],
  },
  {
    what: "f.2.1: a follower does not record the epoch that it accepted",
    edits: [["      currentEpoch := msg.epoch\n", ""]],
    breaks: "does not reach EveryoneDelivers",
    only: ["EveryoneDelivers"],
  },
  {
    what: "l.3.2: the primary delivers a proposal without waiting for acknowledgements",
    edits: [
      [
        "    acked[self] := len(history)\n    broadcast Propose",
        "    acked[self] := len(history)\n    deliverUpTo(len(history))\n    broadcast Propose",
      ],
    ],
    breaks: "OneIsAhead",
    only: ["OneIsAhead"],
  },
  {
    what: "l.3.3: a late follower is sent the epoch's initial history without the later proposals",
    edits: [
      [
        "insert follower into promised\n    send NewLeader { epoch: acceptedEpoch, history }",
        "insert follower into promised\n    send NewLeader { epoch: acceptedEpoch, history: bestHistory }",
      ],
    ],
    breaks: "StableLeaderDelivers",
    only: ["StableLeaderDelivers"],
  },
  {
    what: "f.3.1: a follower accepts a proposal after a gap",
    edits: [["    if msg.transaction.counter ≠ counter + 1 { return }\n", ""]],
    breaks: "PrefixOfTheEpoch",
    config: "losses",
  },
  {
    what: "f.3.1: a follower accepts a proposal from another epoch's leader",
    edits: [
      [
        "    if leader = Some(sender) ∧ phase ∈ {Synchronization, Broadcast} ∧ msg.epoch = currentEpoch {\n      append",
        "    if phase ∈ {Synchronization, Broadcast} {\n      append",
      ],
    ],
    breaks: "PrefixOfTheEpoch",
    only: ["PrefixOfTheEpoch"],
  },
  {
    what: "l.3.4: a late follower's acknowledgement does not cover the history",
    edits: [
      ["reply AckLeader { epoch: msg.epoch, upTo: len(history) }", "reply AckLeader { epoch: msg.epoch, upTo: 0 }"],
    ],
    breaks: "StableLeaderDelivers",
    only: ["StableLeaderDelivers"],
  },
  {
    what: "the promised epoch (f.p) is not on stable storage",
    edits: [["durable acceptedEpoch", "volatile acceptedEpoch"]],
    breaks: "OnePrimaryPerEpoch",
    config: "restarts",
    only: ["OnePrimaryPerEpoch"],
  },
  {
    what: "the accepted epoch (f.a) is not on stable storage",
    edits: [["durable currentEpoch", "volatile currentEpoch"]],
    breaks: "OneIsAhead",
    settings: "restart.total = 1, InFlight = 2",
    noticedBy: "restarts",
    only: ["OneIsAhead"],
  },
  {
    what: "the history is not on stable storage",
    edits: [["durable history", "volatile history"]],
    breaks: "OneIsAhead",
    settings: "restart.total = 1, InFlight = 2",
    noticedBy: "restarts",
    only: ["OneIsAhead"],
  },
]);
