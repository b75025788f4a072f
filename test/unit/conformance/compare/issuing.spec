/// Issues each id once.
model Issuing
type Id = symmetric id[1..2]
message Ticket { id: Id } from Issuer to Reader
network set
process Issuer as issuer {
  volatile last: Option<Id> = None
  action issue { pick id in Id where ¬sent(Ticket { id: id }); last := Some(id); send Ticket { id } to reader }
}
process Reader as reader { on Ticket { } }
terminal when True
