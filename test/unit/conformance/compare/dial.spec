model Dial
type Mode = Slow | Fast
param Steps = 1
param Loud = False
param Pace: Mode = Slow
process Knob as knob {
  volatile steps: 0..9 = Steps
  volatile loud: Bool = Loud
  volatile pace: Mode = Pace
  action reset { steps := 0 }
}
terminal when True
