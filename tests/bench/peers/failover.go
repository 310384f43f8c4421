package main

import (
	"encoding/binary"
	"errors"
	"sync"
	"time"
)

// The load and the waits of `vigie-bench failover`.
const (
	failoverInterval = 10 * time.Millisecond
	failoverReaders  = 9
	failoverWarmUp   = 1500 * time.Millisecond
	failoverWatchMin = 3 * time.Second
	failoverWatchMax = 60 * time.Second
	failoverDrainMax = 70 * time.Second
)

// A request to a dead leader may get no reply, so a long timeout would count as the peer's outage.
const failoverTimeout = 250 * time.Millisecond

// failoverLoad is a steady load whose clients repeat what fails, at the next node.
type failoverLoad struct {
	peer Peer

	mutex          sync.Mutex
	isDraining     bool
	acked          map[uint64]bool
	assignments    map[uint64]int
	completed      int
	lastAssignment time.Time
	longestGap     time.Duration
}

// runClient calls work with a new connection each time that it fails, until it returns nil.
func (l *failoverLoad) runClient(node int, work func(Centre) error) {
	for ; ; node++ {
		if centre, err := l.peer.Connect(node%nodes, failoverTimeout); err == nil {
			err = work(centre)
			go centre.Close() // closing a broken connection can block
			if err == nil {
				return
			}
		}
		time.Sleep(failoverInterval)
	}
}

func (l *failoverLoad) locked(do func()) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	do()
}

func (l *failoverLoad) submit() {
	clock := time.NewTicker(failoverInterval)
	defer clock.Stop()
	var number uint64
	l.runClient(0, func(centre Centre) error {
		send, err := centre.Submitter()
		for isDraining := false; err == nil && !isDraining; <-clock.C {
			item := make([]byte, itemBytes)
			binary.LittleEndian.PutUint64(item, number)
			if err = send(item); err != nil {
				break
			}
			l.locked(func() { l.acked[number], isDraining = true, l.isDraining })
			number++
		}
		return err
	})
}

// read runs until the program ends.
func (l *failoverLoad) read(node int) {
	l.runClient(node, func(centre Centre) error {
		next, err := centre.Reader()
		for err == nil {
			var given *Given
			if given, err = next(); err != nil || given == nil {
				continue
			}
			l.locked(func() {
				l.assignments[binary.LittleEndian.Uint64(given.Item)]++
				l.longestGap, l.lastAssignment = l.gap(), time.Now()
			})
			if err = given.Complete(); err == nil {
				l.locked(func() { l.completed++ })
			}
		}
		return err
	})
}

// gap is the longest so far, the current one included. Call it with the mutex held.
func (l *failoverLoad) gap() time.Duration {
	if current := time.Since(l.lastAssignment); current > l.longestGap {
		return current
	}
	return l.longestGap
}

// flowsWithin waits for a second in which an item is completed.
func (l *failoverLoad) flowsWithin(limit time.Duration) bool {
	for end := time.Now().Add(limit); time.Now().Before(end); {
		var before, after int
		l.locked(func() { before = l.completed })
		time.Sleep(time.Second)
		l.locked(func() { after = l.completed })
		if after > before {
			return true
		}
	}
	return false
}

// tally counts the acknowledged items that no reader got, and the repeated assignments.
func (l *failoverLoad) tally() (acked, lost, doubles int) {
	l.locked(func() {
		acked = len(l.acked)
		for number := range l.acked {
			if l.assignments[number] == 0 {
				lost++
			}
		}
		for _, count := range l.assignments {
			doubles += count - 1
		}
	})
	return
}

// Failover kills the queue's leader with SIGKILL, and measures the longest time without an assignment.
// The cluster is of no use afterwards.
func Failover(peer Peer, servers *Servers) (map[string]interface{}, error) {
	leader, err := peer.Leader(servers)
	if err != nil {
		return nil, err
	}
	l := &failoverLoad{peer: peer, acked: map[uint64]bool{}, assignments: map[uint64]int{}}
	for reader := 0; reader < failoverReaders; reader++ {
		go l.read(reader + 1)
	}
	go l.submit()
	if !l.flowsWithin(failoverWatchMax) {
		return nil, errors.New("nothing was assigned before the kill")
	}
	time.Sleep(failoverWarmUp - time.Second)
	l.locked(func() { l.longestGap, l.lastAssignment = 0, time.Now() })
	if err := servers.Kill(leader); err != nil {
		return nil, err
	}
	time.Sleep(failoverWatchMin - time.Second)
	if !l.flowsWithin(failoverWatchMax) {
		return nil, errors.New("assignments did not resume within a minute of the kill")
	}
	var gap time.Duration
	l.locked(func() { gap, l.isDraining = l.gap(), true })
	time.Sleep(failoverTimeout) // for the last submission
	acked, lost, doubles := l.tally()
	for end := time.Now().Add(failoverDrainMax); lost > 0 && time.Now().Before(end); {
		time.Sleep(failoverTimeout)
		acked, lost, doubles = l.tally()
	}
	return map[string]interface{}{
		"gap_ms": gap.Seconds() * 1000, "acked": acked, "lost": lost, "doubles": doubles}, nil
}
