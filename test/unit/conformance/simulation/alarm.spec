/// The early alarm rings first, unless its clock is slow or it is paused.
model Alarms
process Early as early {
  volatile timer alarm: 0..1
  durable phase: Unset | Waiting | Rung = Unset
  action wind when phase = Unset { phase := Waiting; start alarm }
  urgent action ring when expired(alarm) { phase := Rung; stop alarm }
}
process Late as late {
  volatile timer alarm: 0..2
  durable phase: Unset | Waiting | Rung = Unset
  action wind when phase = Unset { phase := Waiting; start alarm }
  action ring when expired(alarm) { phase := Rung; stop alarm }
}
fault drift { of: Early, total: 1 }
fault pause { of: Early, total: 0 }
terminal when True
