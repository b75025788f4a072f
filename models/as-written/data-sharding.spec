/// Sharding as written in Systems Theory §5.1 (see docs/sources.md). Lookups divide a key's hash by the initial number of
/// shards, which is never updated, while `remove_shard` divides it by the current number. This has four consequences:
///
/// * after a removal, the removed shard's keys cannot be found;
/// * an added shard never receives a key, because rebalancing only prints a message;
/// * a shard that is added after a removal may get the number of a live shard, and replaces it with an empty one;
/// * a removal drops the keys that do not fit into their new shard, and still reports success.
///
/// Line numbers refer to that article. The methods take `&mut self`, so each is one step. A key is identified by its hash.
/// Removing the last shard, which divides by zero on line 1080, is left out.
model DataShardingAsWritten
  cites "06-软件架构理论体系-分布式系统理论", "DataSharding::add_shard, remove_shard"

param Shards = 3
param Keys = 4
/// Shard::new, line 973: 1000.
param Capacity = Keys
param Removes = True
/// False: the code as written. True: the fixed version, which routes by the current shards, and moves keys to match.
param Rebalances = False

type Key = 0..Keys-1
type Id = 0..Shards
type Data = Map<Id, Set<Key>>

state shards: Set<Id> = 0..Shards-1  // DataSharding::new, lines 913 to 916
state data: Data = { id: {} for id in Id }  // Shard::new, line 972
ghost written: Set<Key> = {}

/// The shard at the key's index among the current shards.
define current(key: Key): Id = [id for id in Id where id ∈ shards][key mod len(shards) + 1]
// get_shard_for_key, line 1019: `shard_count` keeps its first value. Fix 1 of 4: use the current shards.
define route(key: Key): Id = if Rebalances then current(key) else key mod Shards

/// A write fails if the shard is missing (line 928) or full (line 978).
action write(key in Key) when route(key) ∈ shards ∧ len(data[route(key)]) < Capacity {
  insert key into data[route(key)]  // Shard::write, line 982
  insert key into written
}

action addShard when len(shards) ≤ Shards {
  // add_shard, line 942: the number of shards. Fix 2 of 4: take an unused number.
  let new = if Rebalances then min(Id ∖ shards) else len(shards)
  insert new into shards  // add_shard, line 943
  data[new] := {}  // add_shard, line 943: `insert` replaces a shard of the same number
  // perform_rebalance, line 1052: only prints. Fix 3 of 4: move the keys.
  if Rebalances { rebalance() }
}

action removeShard(removed in shards) when Removes ∧ len(shards) > 1 {
  remove removed from shards  // remove_shard, line 952
  // remove_shard, line 954: moves only the removed shard's keys. Fix 4 of 4: move every key whose shard changes.
  if Rebalances { rebalance() } else { redistribute(removed) }
}

procedure redistribute(removed: Id) {
  for key in data[removed] {  // redistribute_data, line 1058
    let target = key mod len(shards)  // find_target_shard, line 1080
    // redistribute_data, lines 1062 and 1063: a missing shard is skipped, and the error of a full one is discarded.
    if target ∈ shards ∧ len(data[target]) < Capacity { insert key into data[target] }
  }
  data[removed] := {}
}

define stored = { key for key in Key where ∃ id ∈ shards: key ∈ data[id] }

/// Refuses the whole change if the keys do not fit.
procedure rebalance() {
  data := { id: { key for key in Key where current(key) = id ∧ ∃ other ∈ Id: key ∈ data[other] } for id in Id }
  require ∀ id ∈ Id: len(data[id]) ≤ Capacity
}

/// A read (lines 934 to 938) finds every key that was written.
invariant Found cites "06-软件架构理论体系-分布式系统理论", "§5.1": ∀ key ∈ written: key ∈ data[route(key)]
/// Once a key with every hash has been written, no shard is empty.
invariant Spread cites "06-软件架构理论体系-分布式系统理论", "§5.1": written = Key → ∀ id ∈ shards: data[id] ≠ {}
/// Only a removal may make a shard's keys disappear.
step invariant AddingKeeps cites "06-软件架构理论体系-分布式系统理论", "§5.1": old(shards) ⊆ shards → old(stored) ⊆ stored
/// A key whose target shard exists is still stored after a removal.
step invariant MovingKeeps cites "06-软件架构理论体系-分布式系统理论", "§5.1":
  len(shards) < len(old(shards)) → ∀ key ∈ old(stored): key mod len(shards) ∈ shards → key ∈ stored
terminal when True

check default { } expect violates Found
check unused { Removes = False } expect violates Spread
check overwrites { } expect violates AddingKeeps
check full { Capacity = 1 } expect violates MovingKeeps
/// The discarded error matters only if a shard is full, and adding shards alone loses nothing.
check roomy { } checks MovingKeeps expect holds
check onlyAdds { Removes = False } checks Found, AddingKeeps expect holds
check twin { Rebalances = True } expect holds
check twinFull { Rebalances = True, Capacity = 1 } expect holds
