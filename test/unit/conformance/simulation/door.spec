/// A door that counts the rings that it hears while it is unlocked, and those that it hears while it is locked.
model Doorbell

param Rings = 3

message Ring from Bell to Door
network unordered capacity Rings

process Bell as bell {
  action ring { send Ring to door }
}

process Door as door {
  volatile locked: Bool = False
  volatile answered: 0..Rings = 0
  volatile ignored: 0..Rings = 0

  action lock when ¬locked { locked := True }
  action unlock when locked { locked := False }
  on Ring when ¬locked { answered += 1 }
  on Ring when locked { ignored += 1 }
}

constraint door.answered + door.ignored < Rings
