/// MongoDB's reconfiguration without a log. Configurations spread by gossip, and are ordered by term and then version.
/// The source allows any change whose majorities overlap; this model adds or removes one member at a time.
model LoglessReconfiguration
  cites "will62794/endive", "benchmarks/MongoLoglessDynamicRaft.tla"

param Servers = 3
param MaxTerm = 3
param MaxVersion = 3
assume MaxVersion ≥ 1

state founders: Set<Server> in subsets(Server)
initially founders ≠ {}

define hasNewerConfig(a: Server, b: Server) =
  a.configTerm > b.configTerm ∨ (a.configTerm = b.configTerm ∧ a.version > b.version)

process Server as s[1..Servers] {
  shared term: 0..MaxTerm = 0
  shared isPrimary: Bool = False
  shared members: Set<Server> = founders
  shared configTerm: 0..MaxTerm = 0
  shared version: 1..MaxVersion = 1

  action win(voters in subsets(Server))
      when self ∈ voters
        ∧ voters ⊆ members
        ∧ isQuorum(voters, members)
        ∧ ∀ v ∈ voters: v.term ≤ term ∧ ¬hasNewerConfig(v, self)
      bound term < MaxTerm {
    let next = term + 1
    for v in voters { v.term := next; v.isPrimary := False }
    isPrimary := True
    configTerm := next
  }
  define isCommitted =
    configTerm = term
    ∧ isQuorum({ p for p in members where p.term = term ∧ p.configTerm = configTerm ∧ p.version = version }, members)
  action reconfigure(peer in Server) when isPrimary ∧ peer ≠ self ∧ isCommitted bound version < MaxVersion {
    if peer ∈ members { remove peer from members } else { insert peer into members }
    version += 1
  }
  action learnConfig(peer in Server) when ¬isPrimary ∧ hasNewerConfig(peer, self) {
    members := peer.members
    configTerm := peer.configTerm
    version := peer.version
  }
  action learnTerm(peer in Server) when peer.term > term {
    term := peer.term
    isPrimary := False
  }
}

invariant OnePrimaryPerTerm: ∀ a, b ∈ Server: a.isPrimary ∧ b.isPrimary ∧ a.term = b.term → a = b

check default { } checks OnePrimaryPerTerm expect holds
