/// A node chooses a secret, and later announces it.
model Guess

message Secret { value: 1..3 } from Keeper to Listener
network unordered capacity 2

process Keeper as keeper {
  durable secret: 0..3 = 0
  durable announced: 0..2 = 0

  action decide(value ∈ 1..3) when secret = 0 { secret := value }
  action announce when secret ≠ 0 ∧ announced < 2 {
    announced := announced + 1
    send Secret { value: secret } to listener
  }
}

process Listener as listener {
  on Secret { }
}

fault crash { of: Keeper, total: 1 }
fault loss { total: 1 }
