model Example
message Ask from Client to Server
message Done from Server to Client
process Server as server { on Ask { reply Done } }
process Client as c[1..2] { action ask { send Ask to server } on Done { } }
network fifo capacity 2 each overflow bound carries Ask
network unordered capacity 3 overflow drop
