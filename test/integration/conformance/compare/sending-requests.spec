model Replicated
message Copy from Primary to Backup
network unordered capacity 2
process Primary as primary {
  durable value: 0..2 = 0
  action write(x in 1..2) { value := x }
  action sync(peer in Backup) { send Copy to peer }
  action add(x in 1..1) when value < 2 { value += x; for peer in Backup { send Copy to peer } }
}
process Backup as b[1..2] { on Copy { } }
