// Serves the adapter to Lockstep, or with -events writes the log of a random run.
package main

import (
	"flag"
	"os"

	"lockstep"
)

var maxSize = flag.Uint64("max-size", 0, "Config.MaxSizePerMsg in bytes; 0 sends one entry per message")
var events = flag.Int("events", 0, "write the log of a random run with this many events")
var seed = flag.Int64("seed", 1, "the seed of that run")

func main() {
	flag.Parse()
	if *events > 0 {
		must(runLive(os.Stdout, *events, *seed))
		return
	}
	// Timers are inputs, so their counters do not distinguish states.
	lockstep.Serve(boot, lockstep.Options{Ignore: []string{"logger", "electionElapsed", "randomizedElectionTimeout"}})
}
