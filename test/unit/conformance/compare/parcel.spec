/// The post knows what a parcel weighs, and not what is in it.
model Post

param Parcels = 1

message Parcel { weight: 0..3 } from Sender to Receiver
network unordered capacity 2

process Sender as sender {
  volatile posted: 0..Parcels = 0
  action post bound posted < Parcels {
    posted += 1
    send Parcel { weight: 3 } to receiver
  }
}

process Receiver as receiver {
  volatile weight: 0..3 = 0
  on Parcel { weight := msg.weight }
}

terminal when True
