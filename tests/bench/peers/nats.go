package main

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
)

// natsServer is a JetStream work queue with three replicas. By default it acknowledges writes that are
// not synced yet.
type natsServer struct {
	isSynced bool
	ports    []int
}

func (p *natsServer) url(node int) string { return fmt.Sprintf("nats://127.0.0.1:%d", p.ports[node]) }

func (p *natsServer) Begin(servers *Servers) (err error) {
	if p.ports, err = FreePorts(2 * nodes); err != nil {
		return err
	}
	var routes []string
	for _, port := range p.ports[nodes:] {
		routes = append(routes, fmt.Sprintf("nats://127.0.0.1:%d", port))
	}
	syncSetting := ""
	if p.isSynced {
		syncSetting = ", sync_interval: always"
	}
	for n := 0; n < nodes; n++ {
		name := fmt.Sprintf("node%d", n)
		if err := servers.Write(name+".conf", fmt.Sprintf(`
			server_name: %[1]s
			listen: "127.0.0.1:%[2]d"
			jetstream { store_dir: "%[3]s/%[1]s"%[6]s }
			cluster { name: peers, listen: "127.0.0.1:%[4]d", routes: [%[5]s] }
			`, name, p.ports[n], servers.Dir, p.ports[nodes+n], strings.Join(routes, ", "), syncSetting)); err != nil {
			return err
		}
		if err := servers.Start(name, true, nil, "nats-server", "-c", name+".conf"); err != nil {
			return err
		}
	}
	return Retry(p.makeQueue)
}

// makeQueue may be called again until all three replicas follow.
func (p *natsServer) makeQueue() error {
	connection, err := nats.Connect(p.url(0))
	if err != nil {
		return err
	}
	defer connection.Close()
	stream, err := connection.JetStream(nats.MaxWait(2 * time.Second))
	if err != nil {
		return err
	}
	about, err := stream.AddStream(&nats.StreamConfig{Name: "ROOM", Subjects: []string{"room"},
		Retention: nats.WorkQueuePolicy, Storage: nats.FileStorage, Replicas: nodes})
	if err != nil {
		return err
	}
	if _, err := stream.AddConsumer("ROOM", &nats.ConsumerConfig{Durable: "readers",
		AckPolicy: nats.AckExplicitPolicy, MaxAckPending: 4096, MaxWaiting: 4096}); err != nil {
		return err
	}
	if about, err = stream.StreamInfo("ROOM"); err != nil {
		return err
	}
	current := 0
	for _, replica := range about.Cluster.Replicas {
		if replica.Current {
			current++
		}
	}
	if about.Cluster.Leader == "" || current != nodes-1 {
		return errors.New("the stream is not on all nodes")
	}
	return nil
}

// Leader is the stream's. The consumer elects its own, which may be another node.
func (p *natsServer) Leader(*Servers) (int, error) {
	connection, err := nats.Connect(p.url(0))
	if err != nil {
		return 0, err
	}
	defer connection.Close()
	stream, err := connection.JetStream()
	if err != nil {
		return 0, err
	}
	about, err := stream.StreamInfo("ROOM")
	if err != nil {
		return 0, err
	}
	return NodeNamedIn(about.Cluster.Leader)
}

func (p *natsServer) Connect(node int, timeout time.Duration) (Centre, error) {
	connection, err := nats.Connect(p.url(node))
	if err != nil {
		return nil, err
	}
	stream, err := connection.JetStream(nats.MaxWait(timeout))
	return &natsCentre{connection, stream, timeout}, err
}

type natsCentre struct {
	connection *nats.Conn
	stream     nats.JetStreamContext
	timeout    time.Duration
}

func (c *natsCentre) Version() string { return c.connection.ConnectedServerVersion() }
func (c *natsCentre) Close()          { c.connection.Close() }

func (c *natsCentre) Submitter() (func([]byte) error, error) {
	return func(item []byte) error {
		_, err := c.stream.Publish("room", item)
		return err
	}, nil
}

func (c *natsCentre) Reader() (func() (*Given, error), error) {
	waiting, err := c.stream.PullSubscribe("room", "readers", nats.Bind("ROOM", "readers"))
	if err != nil {
		return nil, err
	}
	poll := time.Second
	if c.timeout < poll {
		poll = c.timeout
	}
	return func() (*Given, error) {
		messages, err := waiting.Fetch(1, nats.MaxWait(poll))
		if errors.Is(err, nats.ErrTimeout) || (err == nil && len(messages) == 0) {
			return nil, nil
		}
		if err != nil {
			return nil, err
		}
		return &Given{messages[0].Data, func() error { return messages[0].AckSync() }}, nil
	}, nil
}
