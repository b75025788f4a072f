use "lockstep/models/raft-low-acks.spec"

/// PySyncObj talks over TCP, so messages between two servers stay in order. A loss stands for a connection reset.
model TcpRaft from LowAcksRaft

replace network fifo capacity InFlight overflow block
