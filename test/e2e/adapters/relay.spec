/// Each node appends items to its list, and copies them to the other node.
model Relay

message Copy { item: 1..2 }
network unordered capacity 2

process Node as n[1..2] {
  durable items: Seq<1..2, 3> = []

  action add(item ∈ 1..2) {
    append item to items
    for peer ∈ Node ∖ {self} { send Copy { item } to peer }
  }
  on Copy { append msg.item to items }
}

fault crash { of: Node, total: 1 }
fault loss { total: 1 }
fair weak restart
