package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

// rabbitmq is a quorum queue with three members.
type rabbitmq struct {
	ports []int // of the nodes, of their distribution, of epmd
}

// Debian's own programs behind the wrapper that would change to the service's user.
const rabbitmqPrograms = "/usr/lib/rabbitmq/bin/"

func (p *rabbitmq) environment(dir string, node int) []string {
	// Erlang must listen to nobody but this machine.
	const loopback = "-kernel inet_dist_use_interface {127,0,0,1}"
	home := filepath.Join(dir, fmt.Sprintf("node%d", node))
	return []string{
		"HOME=" + dir,             // of the cookie
		"RUNNING_UNDER_SYSTEMD=1", // the script becomes the server: one process to end
		fmt.Sprintf("ERL_EPMD_PORT=%d", p.ports[2*nodes]),
		fmt.Sprintf("RABBITMQ_NODENAME=node%d@localhost", node),
		"RABBITMQ_NODE_IP_ADDRESS=127.0.0.1",
		fmt.Sprintf("RABBITMQ_NODE_PORT=%d", p.ports[node]),
		fmt.Sprintf("RABBITMQ_DIST_PORT=%d", p.ports[nodes+node]),
		"RABBITMQ_MNESIA_BASE=" + home,
		"RABBITMQ_LOG_BASE=" + home,
		"RABBITMQ_LOGS=-",
		"RABBITMQ_CONF_ENV_FILE=/dev/null", // not the machine's own
		"RABBITMQ_CONFIG_FILE=" + filepath.Join(dir, "rabbitmq.conf"),
		"RABBITMQ_ENABLED_PLUGINS_FILE=" + filepath.Join(dir, "plugins"),
		"RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS=" + loopback,
		"RABBITMQ_CTL_ERL_ARGS=" + loopback,
	}
}

func (p *rabbitmq) Begin(servers *Servers) (err error) {
	if p.ports, err = FreePorts(2*nodes + 1); err != nil {
		return err
	}
	configuration := "cluster_formation.peer_discovery_backend = classic_config\n"
	for n := 0; n < nodes; n++ {
		configuration += fmt.Sprintf("cluster_formation.classic_config.nodes.%d = node%d@localhost\n", n+1, n)
	}
	for name, text := range map[string]string{
		"rabbitmq.conf": configuration, "plugins": "[].\n", ".erlang.cookie": "VIGIEPEERS"} {
		if err := servers.Write(name, text); err != nil {
			return err
		}
	}
	if err := servers.Start("epmd", false, nil,
		"epmd", "-port", fmt.Sprint(p.ports[2*nodes]), "-address", "127.0.0.1"); err != nil {
		return err
	}
	for n := 0; n < nodes; n++ {
		if err := servers.Start(fmt.Sprintf("node%d", n), true, p.environment(servers.Dir, n),
			rabbitmqPrograms+"rabbitmq-server"); err != nil {
			return err
		}
	}
	for n := 0; n < nodes; n++ { // a node answers once it is one of the cluster
		if err := Retry(func() error { return p.withChannel(n, func(*amqp.Channel) error { return nil }) }); err != nil {
			return err
		}
	}
	if err := p.withChannel(0, func(channel *amqp.Channel) error {
		_, err := channel.QueueDeclare("room", true, false, false, false,
			amqp.Table{"x-queue-type": "quorum", "x-quorum-initial-group-size": nodes})
		return err
	}); err != nil {
		return err
	}
	return Retry(func() error { return p.isEverywhere(servers.Dir) })
}

func (p *rabbitmq) withChannel(node int, do func(*amqp.Channel) error) error {
	connection, err := p.dial(node)
	if err != nil {
		return err
	}
	defer connection.Close()
	channel, err := connection.Channel()
	if err != nil {
		return err
	}
	return do(channel)
}

func (p *rabbitmq) queueColumn(dir, column string) (string, error) {
	ask := exec.Command(rabbitmqPrograms+"rabbitmqctl", "--quiet", "--node", "node0@localhost", "list_queues", column)
	ask.Env = append(os.Environ(), p.environment(dir, 0)...)
	said, err := ask.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("rabbitmqctl: %w: %s", err, said)
	}
	return string(said), nil
}

func (p *rabbitmq) Leader(servers *Servers) (int, error) {
	said, err := p.queueColumn(servers.Dir, "leader")
	if err != nil {
		return 0, err
	}
	return NodeNamedIn(said)
}

func (p *rabbitmq) isEverywhere(dir string) error {
	said, err := p.queueColumn(dir, "online")
	if err != nil {
		return err
	}
	if strings.Count(said, "@localhost") != nodes {
		return fmt.Errorf("the queue is not on all nodes: %s", said)
	}
	return nil
}

func (p *rabbitmq) dial(node int) (*amqp.Connection, error) {
	return amqp.Dial(fmt.Sprintf("amqp://guest:guest@127.0.0.1:%d/", p.ports[node]))
}

// Connect needs no timeout: a node repeats its clients' requests to the next leader by itself.
func (p *rabbitmq) Connect(node int, _ time.Duration) (Centre, error) {
	submitters, err := p.dial(node)
	if err != nil {
		return nil, err
	}
	readers, err := p.dial(node)
	return &rabbitmqCentre{submitters, readers}, err
}

// Two connections, as its makers advise: what is submitted must not hold up what is acknowledged.
type rabbitmqCentre struct{ submitters, readers *amqp.Connection }

func (c *rabbitmqCentre) Version() string { return fmt.Sprint(c.submitters.Properties["version"]) }

func (c *rabbitmqCentre) Close() {
	_ = c.submitters.Close()
	_ = c.readers.Close()
}

func (c *rabbitmqCentre) Submitter() (func([]byte) error, error) {
	channel, err := c.submitters.Channel()
	if err != nil {
		return nil, err
	}
	if err := channel.Confirm(false); err != nil {
		return nil, err
	}
	confirmed := channel.NotifyPublish(make(chan amqp.Confirmation, 1))
	return func(item []byte) error {
		if err := channel.Publish("", "room", false, false,
			amqp.Publishing{DeliveryMode: amqp.Persistent, Body: item}); err != nil {
			return err
		}
		if answer := <-confirmed; !answer.Ack {
			return errors.New("not confirmed")
		}
		return nil
	}, nil
}

func (c *rabbitmqCentre) Reader() (func() (*Given, error), error) {
	channel, err := c.readers.Channel()
	if err != nil {
		return nil, err
	}
	if err := channel.Qos(1, 0, false); err != nil {
		return nil, err
	}
	items, err := channel.Consume("room", "", false, false, false, false, nil)
	if err != nil {
		return nil, err
	}
	return func() (*Given, error) {
		select {
		case item, open := <-items:
			if !open {
				return nil, errors.New("the channel was closed")
			}
			return &Given{item.Body, func() error { return item.Ack(false) }}, nil
		case <-time.After(time.Second):
			return nil, nil
		}
	}, nil
}
