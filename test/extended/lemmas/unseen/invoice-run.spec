// A monthly job pages through usage records, and checkpoints its cursor and subtotal.
// Despite restarts, the invoice it issues equals the sum of the recorded usage.
model InvoiceRun
param Records = 2
param MaxCharge = 2
param Restarts = 1
assume Records >= 1 and MaxCharge >= 1 and Restarts >= 0
type Money = 0..Records*MaxCharge
state usage: Seq<1..MaxCharge, Records> = []
state closed: Bool = False
state invoice: Option<Money> = None

action record(charge in 1..MaxCharge) when not closed and len(usage) < Records {
  append charge to usage
}
action closeMonth when not closed { closed := True }

process Job as job {
  durable saved: { cursor: 0..Records, subtotal: Money } = { cursor: 0, subtotal: 0 }
  volatile loaded: Bool = False
  volatile cursor: 0..Records = 0
  volatile subtotal: Money = 0
  action load when not loaded {
    cursor := saved.cursor
    subtotal := saved.subtotal
    loaded := True
  }
  action add when loaded and cursor < len(usage) {
    cursor += 1
    subtotal += usage[cursor]
  }
  action checkpoint when loaded and cursor > saved.cursor { saved := {cursor, subtotal} }
  action issue when closed and saved.cursor = len(usage) and invoice = None {
    invoice := Some(saved.subtotal)
  }
}
fault restart { of: Job, total: Restarts }

invariant BilledExactly: invoice is Some => invoice.value = sum(usage[i] for i in 1..len(usage))
terminal when invoice is Some
