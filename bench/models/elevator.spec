/// People call elevators and ride them. Translated from the module by Andrew Helwer (MIT licence), with its functions to
/// records, and without its temporal properties.
model Elevator
  cites "Elevator.tla", "tlaplus/Examples, specifications/MultiCarElevator"

param People = 2
param Cars = 2
param FloorCount = 2
type Person = symmetric p[1..People]
// Numbers, because `dispatch` chooses the first of the closest.
type Car = 1..Cars
type Floor = 1..FloorCount
type Direction = Up | Down | Stationary
type Call = { floor: Floor, direction: Direction }
type Location = On(floor: Floor) | Inside(car: Car)
type Floors = Map<Person, Floor>
type CarFloors = Map<Car, Floor>

state person: Map<Person, { location: Location, destination: Floor, waiting: Bool }> in {
  { p: { location: On(here[p]), destination: there[p], waiting: False } for p in Person }
  for here in Floors, there in Floors
}
state calls: Set<Call> = {}
state car: Map<Car, { floor: Floor, direction: Direction, doorsOpen: Bool, buttons: Set<Floor> }> in {
  { e: { floor: here[e], direction: Stationary, doorsOpen: False, buttons: {} } for e in Car }
  for here in CarFloors
}

define distance(a: Floor, b: Floor) = if a > b then a - b else b - a
define directionOf(current: Floor, destination: Floor) = if destination > current then Up else Down
define canService(e: Car, c: Call) = c.floor = car[e].floor ∧ c.direction = car[e].direction
define peopleWaiting(f: Floor, d: Direction) = {
  p
  for p in Person
  where person[p].location = On(f) ∧ person[p].waiting ∧ directionOf(f, person[p].destination) = d
}
define gettingOn(e: Car) = peopleWaiting(car[e].floor, car[e].direction)
define gettingOff(e: Car) = {
  p
  for p in Person
  where person[p].location = Inside(e) ∧ person[p].destination = car[e].floor
}
define nextFloor(e: Car) = if car[e].direction = Up then car[e].floor + 1 else car[e].floor - 1

// The guards of the actions to which the module applies ENABLED
define canOpen(e: Car) = ¬car[e].doorsOpen ∧ ((∃ c ∈ calls: canService(e, c)) ∨ car[e].floor ∈ car[e].buttons)
define canEnter(e: Car) = car[e].doorsOpen ∧ car[e].direction ≠ Stationary ∧ gettingOn(e) ≠ {}
define canExit(e: Car) = car[e].doorsOpen ∧ gettingOff(e) ≠ {}

action pickNewDestination(p in Person, f in Floor)
    when ¬person[p].waiting ∧ ∃ here ∈ Floor ∖ {f}: person[p].location = On(here) {
  person[p].destination := f
}
action callElevator(p in Person, f in Floor)
    when ¬person[p].waiting ∧ person[p].location = On(f) ∧ f ≠ person[p].destination {
  let c = { floor: f, direction: directionOf(f, person[p].destination) }
  calls := if ∃ e ∈ Car: canService(e, c) ∧ car[e].doorsOpen then calls else calls ∪ {c}
  person[p].waiting := True
}
action openDoors(e in Car) when canOpen(e) {
  car[e] := car[e] with { doorsOpen: True, buttons: car[e].buttons ∖ {car[e].floor} }
  calls := calls ∖ {{ floor: car[e].floor, direction: car[e].direction }}
}
action enter(e in Car) when canEnter(e) {
  let entering = gettingOn(e)
  person := { p: if p ∈ entering then person[p] with { location: Inside(e) } else person[p] for p in Person }
  car[e].buttons := car[e].buttons ∪ { person[p].destination for p in entering }
}
action exit(e in Car) when canExit(e) {
  let leaving = gettingOff(e)
  person := {
    p: if p ∈ leaving then person[p] with { location: On(car[e].floor), waiting: False } else person[p]
    for p in Person
  }
}
action closeDoors(e in Car) when ¬canEnter(e) ∧ ¬canExit(e) ∧ car[e].doorsOpen { car[e].doorsOpen := False }
action move(e in Car)
    when ∧ car[e].direction ≠ Stationary
         ∧ ¬car[e].doorsOpen
         ∧ car[e].floor ∉ car[e].buttons
         ∧ ∀ c ∈ calls: canService(e, c) → ∃ other ∈ Car: e ≠ other ∧ canService(other, c)
         ∧ nextFloor(e) ∈ Floor {
  car[e].floor := nextFloor(e)
}
action stop(e in Car) when ¬canOpen(e) ∧ ¬car[e].doorsOpen ∧ nextFloor(e) ∉ Floor { car[e].direction := Stationary }
action dispatch(c in calls) {
  let stationary = { e for e in Car where car[e].direction = Stationary }
  let approaching = {
    e
    for e in Car
    where car[e].direction = c.direction ∧ (car[e].floor = c.floor ∨ directionOf(car[e].floor, c.floor) = c.direction)
  }
  require stationary ∪ approaching ≠ {}
  let closest =
    choose e in stationary ∪ approaching
      where ∀ other ∈ stationary ∪ approaching: distance(car[e].floor, c.floor) ≤ distance(car[other].floor, c.floor)
  if closest ∈ stationary { car[closest] := car[closest] with { floor: c.floor, direction: c.direction } }
}

invariant Safety:
  ∧ ∀ e ∈ Car: ∀ f ∈ car[e].buttons: ∃ p ∈ Person: person[p].location = Inside(e) ∧ person[p].destination = f
  ∧ ∀ p ∈ Person, e ∈ Car:
      (person[p].location = Inside(e) ∧ car[e].floor ≠ person[p].destination)
        → car[e].direction = directionOf(car[e].floor, person[p].destination)
  ∧ ∀ c ∈ calls: peopleWaiting(c.floor, c.direction) ≠ {}

check default { } expect holds, states 4122, transitions 14296
check medium { People = 3, Cars = 3, FloorCount = 3 } expect holds
