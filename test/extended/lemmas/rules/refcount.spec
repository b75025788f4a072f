/// An object is freed when its reference count falls to 0.
model RefCount
param Clients = 2
param Objects = 2
type Object = symmetric o[1..Objects]
state references: Map<Object, 0..Clients> = { o: 0 for o in Object }
state freed: Set<Object> = {}
process Client as c[1..Clients] {
  durable held: Set<Object> = {}
  action retain(o in Object) when o ∉ held ∧ o ∉ freed { insert o into held; references[o] += 1 }
  action release(o in held) {
    remove o from held
    references[o] -= 1
    if references[o] = 0 { insert o into freed }
  }
}
invariant NotDangling: ∀ c ∈ Client, o ∈ c.held: o ∉ freed
terminal when True
