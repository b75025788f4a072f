model Words
state state: 0..1 = 0
state 状态: 0..1 = 0
action step { state := 1 - state; 状态 := state }
