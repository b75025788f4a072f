// Runs three live nodes on a network that loses and reorders messages, and writes their log for `check conform`.
package main

import (
	"io"
	"math/rand"

	"lockstep"
)

func runLive(w io.Writer, events int, seed int64) error {
	random, servers := rand.New(rand.NewSource(seed)), []string{"s1", "s2", "s3"}
	log := lockstep.NewLog(w, lockstep.Header{
		Model: "PermissiveRaft", Constants: Object{"Servers": len(servers), "Values": 3}, Nodes: servers, Sequences: []string{"log"},
	})
	disks, inFlight := map[string]lockstep.Disk{}, []lockstep.Message{}
	perform := func(server string, effects *lockstep.Effects) {
		disks[server] = disks[server].After(effects)
		inFlight = append(inFlight, effects.Messages()...)
	}
	start := func(server string) {
		me := lockstep.Me{Name: server, Nodes: map[string][]string{"Server": servers}}
		perform(server, log.Start(server, boot(me, disks[server])))
	}
	for _, server := range servers {
		start(server)
	}
	for log.Events() < events {
		server := servers[random.Intn(len(servers))]
		input := func(inputType string, fields Object) {
			perform(server, log.Step(server, lockstep.NewInput(inputType, "client", fields)))
		}
		switch permille := random.Intn(1000); {
		case permille < 2:
			start(server)
		case permille < 8:
			input("timeout", nil)
		case permille < 100:
			input("clientRequest", Object{"value": []string{"put", "delete"}[random.Intn(2)]})
		case permille < 200:
			input("heartbeat", nil)
		case len(inFlight) > 0:
			at := random.Intn(len(inFlight))
			message := inFlight[at]
			inFlight = append(inFlight[:at], inFlight[at+1:]...)
			if random.Intn(10) == 0 {
				log.Lost(message)
			} else {
				perform(message.To, log.Step(message.To, message.Input()))
			}
		}
	}
	return log.Close()
}
