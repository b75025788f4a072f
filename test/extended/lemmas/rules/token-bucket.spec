/// A bucket gains one token in each period, unless it is full.
model TokenBucket
param Burst = 2
param Periods = 3
state tokens: 0..Burst = Burst
state elapsed: 0..Periods = 0
state admitted: 0..Burst + Periods = 0
action refill when elapsed < Periods { elapsed += 1; tokens := min(Burst, tokens + 1) }
action admit when tokens > 0 { tokens -= 1; admitted += 1 }
invariant Rate: admitted ≤ Burst + elapsed
terminal when True
