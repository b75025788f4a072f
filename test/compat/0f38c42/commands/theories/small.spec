theory Small
state size: 0..4
axiom Below: size < 4
