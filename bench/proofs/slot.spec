/// One hash slot moves between masters of a gossiping cluster. A claim with a higher epoch wins.
model Slot

param Masters = 3
param MaxEpoch = 3
param NoticeLoss = True  // the fix: remember that the owner no longer claims the slot

type Epoch = 0..MaxEpoch
message Ping { epoch: Epoch, claims: Bool } from Master to Master
message Update { owner: Master, epoch: Epoch } from Master to Master
network fifo capacity 1 each overflow block

state source: Master in Master
state target: Master in Master
initially source != target
state migration: NotStarted | Imported | Finished = NotStarted
state highest: Epoch = 1

process Master as m[1..Masters] {
  durable owner: Master = source
  durable epochs: Map<Master, Epoch> = { p: if p = source then 1 else 0 for p in Master }
  durable disowned: Bool = False

  procedure claim(p: Master, e: Epoch) {
    if p = owner { disowned := False }
    else if disowned or e > epochs[owner] { owner := p; disowned := False }
  }

  action import when self = target and migration = NotStarted bound highest < MaxEpoch {
    migration := Imported
    highest += 1
    epochs[self] := highest
    owner := self
    disowned := False
  }
  action release when self = source and migration = Imported {
    migration := Finished
    owner := target
  }
  // a failover or an epoch collision raises the epoch of the source
  action bump when self = source and migration = Finished bound highest < MaxEpoch {
    highest += 1
    epochs[self] := highest
  }

  action ping(p in Master) when p != self {
    send Ping { epoch: epochs[self], claims: owner = self } to p
  }
  on Ping from p {
    epochs[p] := max(epochs[p], msg.epoch)
    if msg.claims {
      claim(p, msg.epoch)
      if owner != p and not disowned { reply Update { owner, epoch: epochs[owner] } }
    } else if NoticeLoss and owner = p { disowned := True }
  }
  on Update {
    if msg.owner != self and msg.epoch > epochs[msg.owner] {
      epochs[msg.owner] := msg.epoch
      claim(msg.owner, msg.epoch)
    }
  }
}

fair strong Master.ping for each p
fair strong deliver
fair weak Master.release

invariant Owned: exists m in Master: m.owner = m
property Converges: migration = Finished leadsto always forall m in Master: m.owner = target
reachable Done: migration = Finished and forall m in Master: m.owner = target

check default { } expect holds
check bug { NoticeLoss = False } expect violates Owned
