/// Message numbering as written in Architecture Theory §4.1 and its Go version (see docs/sources.md). Every message has
/// the sequence number 0; a comment says that it should come from a generator. A receiver can still recognize a
/// duplicate by its random id, but it cannot restore the order or notice a gap.
///
/// Line numbers refer to that article. It has no receiver, so the one here is the usual one: it delivers messages in
/// the order of their numbers, and ignores an id that it has seen.
model ConstantSequence
  cites "分布式架构理论", "DistributedSystem::send_message"

/// False: the code as written. True: the fixed version, which counts its messages.
param Counts = False
param Messages = 3

type Id = symmetric id[1..Messages]

message Data { id: Id, sequence: 0..Messages } from Sender to Receiver
network unordered capacity Messages + 1
fault duplication { total: 1 }

process Sender as sender {
  durable ids: Seq<Id, Messages> = []  // model only
  action sendMessage when len(ids) < Messages {
    pick id in fresh(Id)  // send_message, line 315; SendMessage, line 855
    // send_message, line 324; SendMessage, line 861. Fix: number the messages.
    let sequence = if Counts then len(ids) else 0
    append id to ids  // model only
    send Data { id, sequence } to receiver  // send_message, line 328; SendMessage, line 865
  }
}

process Receiver as receiver {
  durable delivered: Seq<Id, Messages> = []  // model only
  on Data when msg.sequence ≤ len(delivered) { if msg.id ∉ delivered { append msg.id to delivered } }
}
terminal when len(receiver.delivered) = Messages

invariant InOrder: receiver.delivered = sender.ids[1..len(receiver.delivered)]
invariant AtMostOnce: len(toSet(receiver.delivered)) = len(receiver.delivered)

check default { } expect violates InOrder
check duplicates { } checks AtMostOnce, deadlock expect holds
check twin { Counts = True } expect holds
