/// German's directory protocol for cache coherence. Each cache has three channels of one slot. They are fields, because
/// the protocol tests whether a slot is empty.
model GermanCache
  cites "cubicle-model-checker/cubicle", "examples/murphi/german_baukus.m"

param Caches = 3

type Access = Read | Write

process Cache as c[1..Caches] {
  durable line: Invalid | Shared | Exclusive = Invalid
  shared request: Option<Access> = None
  shared order: Empty | Invalidate | GrantRead | GrantWrite = Empty
  shared acknowledged: Bool = False

  action askToRead when request = None ∧ line = Invalid { request := Some(Read) }
  action askToWrite when request = None ∧ line ≠ Exclusive { request := Some(Write) }
  action drop when order = Invalidate ∧ ¬acknowledged {
    order := Empty
    line := Invalid
    acknowledged := True
  }
  action share when order = GrantRead { order := Empty; line := Shared }
  action own when order = GrantWrite { order := Empty; line := Exclusive }
}

process Directory as directory {
  durable serving: Option<Access> = None
  durable client: Cache in Cache
  durable holders: Set<Cache> = {}
  durable toInvalidate: Set<Cache> = {}
  durable isOwned: Bool = False

  action serve(c in Cache) when serving = None ∧ c.request ≠ None {
    serving := c.request
    client := c
    c.request := None
    toInvalidate := holders
  }
  action invalidate(c in toInvalidate)
      when c.order = Empty ∧ (serving = Some(Write) ∨ (serving = Some(Read) ∧ isOwned)) {
    c.order := Invalidate
    remove c from toInvalidate
  }
  action collect(c in Cache) when c.acknowledged ∧ serving ≠ None {
    c.acknowledged := False
    remove c from holders
    isOwned := False
  }
  action grantRead when serving = Some(Read) ∧ client.order = Empty ∧ ¬isOwned {
    client.order := GrantRead
    insert client into holders
    serving := None
  }
  action grantWrite when serving = Some(Write) ∧ client.order = Empty ∧ ¬isOwned ∧ holders = {} {
    client.order := GrantWrite
    insert client into holders
    isOwned := True
    serving := None
  }
}

invariant Coherent: ∀ a, b ∈ Cache: a ≠ b ∧ a.line = Exclusive → b.line = Invalid

check default { } checks Coherent expect holds
