/// A map from products to quantities, and a total that no line logs.
model Carts
param Products = 2
param MaxQuantity = 2
param MaxCents = 3
type Product = symmetric product[1..Products]
state quantity: Map<Product, 0..MaxQuantity> = { p: 0 for p in Product }
state total: 0..MaxCents = 0
state isPaid: Bool = False
action add(product in Product, count in 1..MaxQuantity, cents in 1..MaxCents) when not isPaid
  bound quantity[product] + count <= MaxQuantity and total + cents <= MaxCents {
  quantity[product] += count
  total += cents
}
action pay(cents in 1..MaxCents) when not isPaid and cents = total { isPaid := True }
invariant PaidIsNotEmpty: isPaid => exists p in Product: quantity[p] > 0
terminal when isPaid
