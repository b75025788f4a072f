/// A bell calls guests through a door that lets one call pass at a time. What they answer is written on a board.
model Bell

message Call from Bell to Guest
message Here from Guest to Bell
network unordered capacity 1 overflow drop carries Call
network set

process Bell as bell {
  durable rung: 0..2 = 0
  durable present: Set<Guest> = {}
  action ring when rung < 2 { rung += 1; broadcast Call }
  on Here from guest { insert guest into present }
}
process Guest as g[1..2] {
  durable awake: Bool = False
  on Call { awake := True; reply Here }
}
terminal when True
