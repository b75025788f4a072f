use "ids.spec"

/// An implementation of `Ids`. The allocator reserves blocks of ids in a database, and hands them out from its memory.
///
/// The bug: the allocator takes every block that it is told about, so a duplicated reply makes it use one twice.
/// The fix: it records the last id that it has taken, and ignores older blocks.
model BlockAllocator

param Clients = 2
param MaxId = 3
param BlockSize = 2
/// The fix.
param IgnoresOldBlocks = True

type Id = 1..MaxId

message Allocate from Client to Allocator
message Allocated { id: Id } from Allocator to Client
network set carries Allocate, Allocated

message Reserve from Allocator to Database
message Reserved { first: Id, last: Id } from Database to Allocator
network unordered capacity 2 overflow drop

process Allocator as allocator {
  durable taken: 0..MaxId = 0
  volatile free: Set<Id> = {}

  /// The first attempt, or a retry after a timeout.
  action reserve when free = {} { send Reserve to db }
  on Reserved {
    if msg.first > taken or not IgnoresOldBlocks {
      taken := msg.last
      free := msg.first..msg.last
    }
  }
  on Allocate when free != {} {
    let id = min(free)
    remove id from free
    reply Allocated { id }
  }
}

process Database as db {
  durable reserved: 0..MaxId = 0

  on Reserve {
    if reserved < MaxId {
      let first = reserved + 1
      reserved := min(reserved + BlockSize, MaxId)
      reply Reserved { first, last: reserved }
    }
  }
}

/// Any user of the service.
process Client as c[1..Clients] {
  action allocate { send Allocate to allocator }
}

fault restart { of: Allocator, total: 1 }
fault duplication { of: {Reserve, Reserved}, total: 1 }
terminal when db.reserved = MaxId

refines Ids with { }
reachable UsesAll: forall id in Id: sent(Allocated { id })

check default { } expect holds
check bug { IgnoresOldBlocks = False } expect violates Ids
