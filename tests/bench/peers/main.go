// Measures what people would use instead of a Vigie federation, by the same dispatch cycle as
// vigie-bench: ops/docs/benchmarks.md. `ops/check speed` builds and runs it.
//
//	peers [--dir DIR] [--seconds S] [--outstanding N,N...] [--failover] rabbitmq|nats|nats-sync
//
// It starts three nodes of the peer on 127.0.0.1, with their data below DIR (a real disk), and ends them
// whatever happens to it. One JSON object on standard output.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"time"
)

const nodes = 3

// Peer is a queue on a cluster of three.
type Peer interface {
	// Begin starts the nodes and returns once the queue is on all of them.
	Begin(servers *Servers) error
	// Connect opens what one centre has for one run: its connection to that node.
	// timeout bounds each request, if the peer's client has to wait for one that may get no reply.
	Connect(node int, timeout time.Duration) (Centre, error)
	// Leader is the node that leads the queue.
	Leader(servers *Servers) (int, error)
}

// Centre is one node's connection; what it hands out serves one goroutine each.
type Centre interface {
	Version() string
	Close()
	// Submitter: a function that returns once the item is on a majority.
	Submitter() (func(item []byte) error, error)
	// Reader: a function that waits for an item; nil when none came for a while.
	Reader() (func() (*Given, error), error)
}

// Given is an item in a reader's hand, and in nobody else's.
type Given struct {
	Item     []byte
	Complete func() error
}

// The servers die with the thread that started them: this one, which lives as long as the program.
func init() { runtime.LockOSThread() }

func main() {
	parent := flag.String("dir", "/var/tmp", "folder on a real disk for the servers' data")
	seconds := flag.Float64("seconds", 5, "measured each, after a warm-up of one second")
	wanted := flag.String("outstanding", "1,16,64,256", "items under way at a time, one run each")
	failover := flag.Bool("failover", false, "at the end, kill the leader and measure the outage")
	flag.Parse()
	peer := map[string]Peer{
		"rabbitmq": &rabbitmq{}, "nats": &natsServer{}, "nats-sync": &natsServer{isSynced: true}}[flag.Arg(0)]
	var outstanding []int
	for _, word := range strings.Split(*wanted, ",") {
		n, err := strconv.Atoi(word)
		if err != nil || n < 1 || n > 700 {
			peer = nil
		}
		outstanding = append(outstanding, n)
	}
	if peer == nil || flag.NArg() != 1 || *seconds <= 0 {
		fmt.Fprintln(os.Stderr,
			"usage: peers [--dir DIR] [--seconds S] [--outstanding N,N...] [--failover] rabbitmq|nats|nats-sync")
		os.Exit(64)
	}

	servers, err := NewServers(*parent)
	if err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
		os.Exit(73)
	}
	told := make(chan os.Signal, 1)
	signal.Notify(told, syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)
	go func() {
		<-told
		servers.End()
		os.Exit(130)
	}()
	row, err := measure(peer, servers, outstanding, time.Duration(*seconds*float64(time.Second)))
	if err == nil && *failover {
		row["failover"], err = Failover(peer, servers)
	}
	if err != nil {
		err = fmt.Errorf("%s: %w\n%s", flag.Arg(0), err, servers.LastWords())
	}
	servers.End()
	if err != nil {
		fmt.Fprintln(os.Stderr, "peers:", err)
		os.Exit(1)
	}
	row["peer"] = flag.Arg(0)
	if err := json.NewEncoder(os.Stdout).Encode(row); err != nil {
		os.Exit(74)
	}
}

func measure(peer Peer, servers *Servers, outstanding []int, each time.Duration) (map[string]interface{}, error) {
	begun := time.Now()
	if err := peer.Begin(servers); err != nil {
		return nil, err
	}
	row := map[string]interface{}{"start_s": time.Since(begun).Seconds(), "private_idle_mb": servers.PrivateMB()}
	load := &Load{peer: peer}
	cycles := map[string]float64{}
	for _, n := range outstanding {
		rate, err := load.Cycles(n, each)
		if err != nil {
			return nil, fmt.Errorf("with %d under way: %w", n, err)
		}
		cycles[strconv.Itoa(n)] = rate
	}
	row["cycles_per_s"] = cycles
	offer, err := load.Push(15*time.Millisecond, each)
	if err != nil {
		return nil, fmt.Errorf("a lone item: %w", err)
	}
	row["offer_ms"] = offer
	row["private_loaded_mb"] = servers.PrivateMB()
	load.Tell(row)
	return row, nil
}
