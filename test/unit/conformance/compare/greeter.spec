model Greeter
message Hello from Host to Guest
network set
process Host as host {
  durable greetings: 0..2 = 0
  action greet when greetings < 2 { greetings += 1; send Hello to guest }
}
process Guest as guest { on Hello {} }
terminal when True
