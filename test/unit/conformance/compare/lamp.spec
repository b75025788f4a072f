/// Looking at it changes nothing that code could show.
model Light
process Lamp as lamp {
  volatile lit: Bool = False
  ghost seen: Bool = False
  action light { lit := True }
  action dim { lit := False }
  action look { seen := lit }
}
