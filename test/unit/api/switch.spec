model Switch
process Lamp as lamp {
  durable lit: Bool = False
  action toggle { lit := not lit }
}
fault crash { total: 1 }
