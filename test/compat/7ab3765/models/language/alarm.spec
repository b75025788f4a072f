model Alarm
process Clock as clock {
  durable timer patience: 0..2
  durable polls: 0..1 = 0
  action begin when ¬running(patience) ∧ ¬expired(patience) { start patience at 2 }
  urgent action poll when running(patience) { polls := 1 - polls }
  action ring when expired(patience) { stop patience }
}
