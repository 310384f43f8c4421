package main

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sort"
	"sync"
	"time"
)

const itemBytes = 300

type fate struct {
	begun              time.Time
	acked, given, done bool
}

// Load drives a peer as tests/bench/load.cpp drives Vigie, and knows what became of every item.
type Load struct {
	peer Peer

	mutex     sync.Mutex
	version   string
	fates     []fate // by the item's number
	offers    []time.Duration
	completed int
	doubles   int
	failed    error // the first: nothing fails when nobody breaks anything
}

// A run's goroutines: those who submit end first, then those who read what is left.
type crew struct {
	load                  *Load
	centres               []Centre
	submitting, reading   sync.WaitGroup
	noMore, everybodyHome chan struct{}
}

func (l *Load) crew() (*crew, error) {
	c := &crew{load: l, noMore: make(chan struct{}), everybodyHome: make(chan struct{})}
	for n := 0; n < nodes; n++ {
		centre, err := l.peer.Connect(n, 5*time.Second)
		if err != nil {
			return nil, err
		}
		c.centres = append(c.centres, centre)
		l.version = centre.Version()
	}
	return c, nil
}

func (l *Load) fail(err error) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.failed == nil {
		l.failed = err
	}
}

// submit draws the next number and hands the item in.
func (l *Load) submit(hand func([]byte) error) error {
	l.mutex.Lock()
	number := len(l.fates)
	l.fates = append(l.fates, fate{begun: time.Now()})
	l.mutex.Unlock()
	item := make([]byte, itemBytes)
	binary.LittleEndian.PutUint64(item, uint64(number))
	if err := hand(item); err != nil {
		return fmt.Errorf("submit: %w", err)
	}
	l.mutex.Lock()
	l.fates[number].acked = true
	l.mutex.Unlock()
	return nil
}

func (l *Load) inHand(item []byte) uint64 {
	now := time.Now()
	number := binary.LittleEndian.Uint64(item)
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.fates[number].given {
		l.doubles++
	}
	l.fates[number].given = true
	l.offers = append(l.offers, now.Sub(l.fates[number].begun))
	return number
}

func (l *Load) done(number uint64) {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.fates[number].done = true
	l.completed++
}

// read takes and completes one by one; each completion calls then.
func (c *crew) read(node int, then func()) error {
	next, err := c.centres[node%nodes].Reader()
	if err != nil {
		return err
	}
	c.reading.Add(1)
	go func() {
		defer c.reading.Done()
		for {
			select {
			case <-c.everybodyHome:
				return
			default:
			}
			given, err := next()
			if err == nil && given != nil {
				number := c.load.inHand(given.Item)
				if err = given.Complete(); err == nil {
					c.load.done(number)
					then()
				}
			}
			if err != nil {
				c.load.fail(fmt.Errorf("read: %w", err))
				return
			}
		}
	}()
	return nil
}

// submitEach hands in an item for each tick.
func (c *crew) submitEach(node int, tick <-chan struct{}) error {
	hand, err := c.centres[node%nodes].Submitter()
	if err != nil {
		return err
	}
	c.submitting.Add(1)
	go func() {
		defer c.submitting.Done()
		for {
			select {
			case <-c.noMore:
				return
			case <-tick:
			}
			if err := c.load.submit(hand); err != nil {
				c.load.fail(err)
				return
			}
		}
	}()
	return nil
}

// end waits until all is read that was acknowledged, for 20 seconds at most, and sends everybody home.
func (c *crew) end() error {
	close(c.noMore)
	c.submitting.Wait()
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if c.load.open() == 0 {
			break
		}
	}
	close(c.everybodyHome)
	c.reading.Wait()
	for _, centre := range c.centres {
		centre.Close()
	}
	return c.load.failed
}

func (l *Load) open() int {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	open := 0
	for _, f := range l.fates {
		if f.acked && !f.done {
			open++
		}
	}
	if l.failed != nil {
		return 0
	}
	return open
}

// Cycles is how many a second are completed with so many under way; producer and reader of one index sit at
// different nodes.
func (l *Load) Cycles(outstanding int, each time.Duration) (float64, error) {
	c, err := l.crew()
	if err != nil {
		return 0, err
	}
	slots := make(chan struct{}, outstanding)
	for i := 0; i < outstanding; i++ {
		if err := c.read(i+1, func() { slots <- struct{}{} }); err != nil {
			return 0, err
		}
		if err := c.submitEach(i, slots); err != nil {
			return 0, err
		}
	}
	for i := 0; i < outstanding; i++ {
		slots <- struct{}{}
	}
	time.Sleep(time.Second)
	begun, before := time.Now(), l.count()
	time.Sleep(each)
	rate := float64(l.count()-before) / time.Since(begun).Seconds()
	return rate, c.end()
}

func (l *Load) count() int {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return l.completed
}

// Push is the time from submit to a waiting reader's hand, of a lone item now and then.
func (l *Load) Push(every, each time.Duration) (map[string]float64, error) {
	c, err := l.crew()
	if err != nil {
		return nil, err
	}
	for n := 0; n < nodes; n++ {
		if err := c.read(n, func() {}); err != nil {
			return nil, err
		}
	}
	tick := make(chan struct{})
	if err := c.submitEach(0, tick); err != nil {
		return nil, err
	}
	warm := false
	clock := time.NewTicker(every)
	defer clock.Stop()
	for begun := time.Now(); time.Since(begun) < time.Second+each; {
		<-clock.C
		if time.Since(begun) > time.Second && !warm {
			warm = true
			l.mutex.Lock()
			l.offers = nil
			l.mutex.Unlock()
		}
		select {
		case tick <- struct{}{}:
		default: // the one before is not on a majority yet
		}
	}
	if err := c.end(); err != nil {
		return nil, err
	}
	if len(l.offers) == 0 {
		return nil, errors.New("nothing was given to a reader")
	}
	sort.Slice(l.offers, func(a, b int) bool { return l.offers[a] < l.offers[b] })
	at := func(quantile float64) float64 {
		return l.offers[int(quantile*float64(len(l.offers)-1))].Seconds() * 1000
	}
	return map[string]float64{"p50": at(0.5), "p99": at(0.99)}, nil
}

// Tell adds what became of all items.
func (l *Load) Tell(row map[string]interface{}) {
	acked, lost := 0, 0
	for _, f := range l.fates {
		if f.acked {
			acked++
		}
		if f.acked && !f.given {
			lost++
		}
	}
	row["version"] = l.version
	row["acked"], row["completed"], row["lost"], row["doubles"] = acked, l.completed, lost, l.doubles
}
