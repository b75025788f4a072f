model Leases

param MaxEpoch = 2
type Client = 1..2

process Server as server {
  volatile phase: Free | Held | Grace = Free
  volatile holder: 0..2 = 0
  durable epoch: 0..MaxEpoch = 0
  volatile timer term: 0..2
  volatile timer grace: 0..1

  action acquire(client in Client) when phase = Free bound epoch < MaxEpoch {
    phase := Held
    holder := client
    epoch += 1
    start term
  }
  action renew(client in Client, token in 1..2) when phase = Held and client = holder and token = epoch { start term }
  action release(client in Client, token in 1..2) when phase = Held and client = holder and token = epoch {
    phase := Free
    holder := 0
    stop term
  }
  action expire when expired(term) { phase := Grace; stop term; start grace }
  action reclaim when expired(grace) { phase := Free; holder := 0; stop grace }
}

invariant FreeHasNoHolder: (server.phase = Free) = (server.holder = 0)
terminal when True
