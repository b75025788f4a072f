/// A bridge with one lane: whoever is on it is alone.
model OneLane
process Car as c[1..2] {
  shared onBridge: Bool = False
  action enter when ¬onBridge ∧ free { onBridge := True }
  action leave when onBridge { onBridge := False }
}
define free = ∀ c ∈ Car: ¬c.onBridge
terminal when True

/// A sign at each end, which a driver looks at before driving on.
model Signs
type Place = Away | AtSign | Bridge
process Car as c[1..2] {
  shared place: Place = Away
  action look when place = Away ∧ (∀ other ∈ Car: other.place ≠ Bridge) { place := AtSign }
  action drive when place = AtSign { place := Bridge }
  action leave when place = Bridge { place := Away }
}
refines OneLane with { Car.onBridge = place = Bridge }
terminal when True
check default { } expect violates OneLane
