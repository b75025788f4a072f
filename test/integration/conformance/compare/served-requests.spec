model Shop
state open: Bool = True
state now: 0..1 = 1
process Shop as shop {
  volatile stock: 0..2 = 2
  volatile audited: Bool = False
  action audit when ¬audited { audited := True }
  action sell when open ∧ stock > 0 { stock -= 1 }
}
terminal when True
