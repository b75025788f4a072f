/// Nothing directs the search for a sequence of actions that reaches a given position.
model DialLock
process Dial as dial {
  volatile position: 0..99999 = 1
  action double { position := (2 * position) mod 100000 }
  action triple { position := (3 * position + 1) mod 100000 }
}
terminal when True
