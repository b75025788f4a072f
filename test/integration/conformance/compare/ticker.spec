/// A counter with enough values for a long run of one timer.
model Ticker

process Server as server {
  volatile count: 0..220 = 0
  action advance when count < 220 { count += 1 }
}

terminal when True
