package main

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Servers are the processes of one run, and the folder of their data.
type Servers struct {
	Dir     string
	mutex   sync.Mutex
	ended   bool
	running []*exec.Cmd
	nodes   []int // process ids whose memory counts
}

// NewServers makes a fresh folder below parent.
func NewServers(parent string) (*Servers, error) {
	whole, err := filepath.Abs(parent)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp(whole, "vigie-peers-")
	return &Servers{Dir: dir}, err
}

// Write makes a file that is for its owner alone.
func (s *Servers) Write(name, text string) error {
	return os.WriteFile(filepath.Join(s.Dir, name), []byte(text), 0600)
}

// Start runs a program, whose words go to NAME.log. A node's memory counts, a helper's does not.
func (s *Servers) Start(name string, node bool, environment []string, argv ...string) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.ended {
		return errors.New("told to end")
	}
	log, err := os.Create(filepath.Join(s.Dir, name+".log"))
	if err != nil {
		return err
	}
	defer log.Close()
	server := exec.Command(argv[0], argv[1:]...)
	server.Env = append(os.Environ(), environment...)
	server.Dir, server.Stdout, server.Stderr = s.Dir, log, log
	// Its own group: a terminal's Ctrl-C is for this program, which ends them in order.
	server.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	if err := server.Start(); err != nil {
		return err
	}
	s.running = append(s.running, server)
	if node {
		s.nodes = append(s.nodes, server.Process.Pid)
	}
	return nil
}

// Kill sends SIGKILL to one node.
func (s *Servers) Kill(node int) error { return syscall.Kill(s.nodes[node], syscall.SIGKILL) }

// NodeNamedIn finds a node's name in a server's reply.
func NodeNamedIn(reply string) (int, error) {
	for n := 0; n < nodes; n++ {
		if strings.Contains(reply, fmt.Sprintf("node%d", n)) {
			return n, nil
		}
	}
	return 0, fmt.Errorf("no leader in %q", reply)
}

// End kills the servers, which have nothing to save, and removes their data.
func (s *Servers) End() {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if s.ended {
		return
	}
	s.ended = true
	for _, server := range s.running {
		_ = server.Process.Kill()
	}
	for _, server := range s.running {
		_ = server.Wait()
	}
	// Erlang's own helpers write until they notice.
	for tries := 0; os.RemoveAll(s.Dir) != nil && tries < 50; tries++ {
		time.Sleep(20 * time.Millisecond)
	}
}

// LastWords of each server, for whoever has to find out what is wrong.
func (s *Servers) LastWords() string {
	said := ""
	logs, _ := filepath.Glob(filepath.Join(s.Dir, "*.log"))
	for _, log := range logs {
		text, _ := os.ReadFile(log)
		lines := strings.Split(strings.TrimSpace(string(text)), "\n")
		if len(lines) > 5 {
			lines = lines[len(lines)-5:]
		}
		said += filepath.Base(log) + ": " + strings.Join(lines, "\n  ") + "\n"
	}
	return said
}

// PrivateMB is what the largest node has in memory for itself alone, as vigie-bench footprint counts it.
func (s *Servers) PrivateMB() float64 {
	most := 0.0
	for _, pid := range s.nodes {
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", pid))
		kb := 0.0
		for _, line := range strings.Split(string(text), "\n") {
			if words := strings.Fields(line); len(words) > 1 && strings.HasPrefix(words[0], "Private_") {
				size, _ := strconv.ParseFloat(words[1], 64)
				kb += size
			}
		}
		if mb := kb * 1024 / 1e6; mb > most {
			most = mb
		}
	}
	return most
}

// FreePorts of 127.0.0.1, all different.
func FreePorts(count int) ([]int, error) {
	var ports []int
	for len(ports) < count {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer listener.Close()
		ports = append(ports, listener.Addr().(*net.TCPAddr).Port)
	}
	return ports, nil
}

// Retry calls what until it succeeds, for a minute and a half at most.
func Retry(what func() error) error {
	for end := time.Now().Add(90 * time.Second); ; time.Sleep(100 * time.Millisecond) {
		err := what()
		if err == nil || time.Now().After(end) {
			return err
		}
	}
}
