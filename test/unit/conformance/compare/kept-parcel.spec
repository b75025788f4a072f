/// The sender may fail between its write and its message, which the network keeps all the same.
model KeptPost

message Parcel { weight: 0..3 } from Sender to Receiver
network set

process Sender as sender {
  durable posted: Bool = False
  action post when ¬posted {
    posted := True
    send Parcel { weight: 3 } to receiver
  }
}

process Receiver as receiver {
  volatile weight: 0..3 = 0
  on Parcel { weight := msg.weight }
}

fault restart { of: Sender, total: 1 }
