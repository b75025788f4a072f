/// A lease that ends two ticks after its last renewal.
model Lease

process Server as server {
  volatile held: Bool = False
  volatile timer lease: 0..2
  action renew { held := True; start lease at 2 }
  urgent action expire when held ∧ expired(lease) { held := False }
}
terminal when True
