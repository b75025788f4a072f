/// A stateful firewall admits packets only from the outside hosts that an inside host has contacted.
model Firewall
  cites "aman-goel/ivybench", "mypyv/ivy/firewall.ivy"

param Insiders = 2
param Outsiders = 3

message Outbound from Inside to Outside
message Inbound from Outside to Inside
network set

state admitted: Set<Outside> = {}

process Inside as i[1..Insiders] {
  action contact(host in Outside) {
    insert host into admitted
    send Outbound to host
  }
  on Inbound { }
}

process Outside as o[1..Outsiders] {
  action answer(host in Inside) when self ∈ admitted { send Inbound to host }
  on Outbound { }
}

invariant Solicited: ∀ o ∈ Outside: sent(Inbound from o) → ∃ i ∈ Inside: sent(Outbound from i to o)

check default { } checks Solicited expect holds
