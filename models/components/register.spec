/// The specification of a register that is written once. It chooses one of the proposed values, and tells only that one.
model Register

param Clients = 2
param Values = 3

type Value = symmetric v[1..Values]

message Propose { value: Value } from Client to Proxy
message Chosen { value: Value } from Proxy to Client
network set

state chosen: Option<Value> = None

action decide(value in Value) when chosen = None and sent(Propose { value }) { chosen := Some(value) }

process Proxy as proxy {
  on Propose when chosen != None { reply Chosen { value: chosen.value } }
}

/// Any user of the register.
process Client as c[1..Clients] {
  action propose(value in Value) { send Propose { value } to proxy }
}

terminal when chosen != None

invariant Agreement: count(value in Value where sent(Chosen { value })) <= 1

check default { } expect holds
