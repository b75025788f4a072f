model Typo
state term: 0..3 = 0
action next when term < 3 { term := tern + 1 }
