model Shop
process Shop as shop {
  durable paid: Set<1..2> = {}
  durable shipped: Set<1..2> = {}
  action pay(id in 1..2) { insert id into paid }
  action ship(id in 1..2) when id in paid { insert id into shipped }
}
