package raft

import (
	"fmt"
	"testing"
	"time"

	"lab/labrpc"
)

type cluster struct {
	network *labrpc.Network
	nodes   []*Raft
	removed map[int]bool
}

func end(from int, to int) string { return fmt.Sprintf("end-%d-%d", from, to) }

func start(t *testing.T, count int, holdsTimers bool) *cluster {
	c := &cluster{labrpc.MakeNetwork(), make([]*Raft, count), map[int]bool{}}
	for node := range c.nodes {
		ends := make([]*labrpc.ClientEnd, count)
		for peer := range ends {
			ends[peer] = c.network.MakeEnd(end(node, peer))
			c.network.Connect(end(node, peer), peer)
			c.network.Enable(end(node, peer), true)
		}
		c.nodes[node] = Make(ends, node, holdsTimers)
		c.network.AddServer(node, labrpc.MakeServer(c.nodes[node]))
	}
	t.Cleanup(func() {
		for _, node := range c.nodes {
			node.Kill()
		}
	})
	return c
}

func (c *cluster) connect(node int, isConnected bool) {
	c.removed[node] = !isConnected
	for peer := range c.nodes {
		c.network.Enable(end(node, peer), isConnected && !c.removed[peer])
		c.network.Enable(end(peer, node), isConnected && !c.removed[peer])
	}
}

// The nodes that believe that they lead.
func (c *cluster) leaders() (leaders []int) {
	for node := range c.nodes {
		if _, leads := c.nodes[node].State(); leads {
			leaders = append(leaders, node)
		}
	}
	return
}

// Gives the leader an entry, and removes it again and again.
func elect(t *testing.T, count int) {
	c := start(t, count, false)
	for round := 0; round < 6; round++ {
		time.Sleep(500 * time.Millisecond)
		for _, leader := range c.leaders() {
			c.nodes[leader].Submit(round)
			time.Sleep(150 * time.Millisecond)
			c.connect(leader, round%2 == 1)
		}
	}
}

func TestElection(t *testing.T)     { elect(t, 5) }
func TestThreeServers(t *testing.T) { elect(t, 3) }

// The next two tests hold the timers, so that a mistake shows on a machine of any speed.

// Two candidates that can't hear each other ask the third node in the same term.
func TestTwoCandidates(t *testing.T) {
	c := start(t, 3, true)
	c.connect(1, false)
	c.nodes[0].Campaign()
	c.connect(0, false)
	c.connect(1, true)
	c.nodes[1].Campaign()
}

// A follower misses an entry, and campaigns when the leader is gone.
func TestOldLog(t *testing.T) {
	c := start(t, 3, true)
	c.nodes[0].Campaign()
	c.nodes[0].Replicate()
	c.connect(1, false)
	c.nodes[0].Submit(1)
	c.nodes[0].Replicate()
	c.connect(0, false)
	c.connect(1, true)
	c.nodes[1].Campaign()
}

func TestThatFails(t *testing.T) {
	elect(t, 3)
	t.Error("it always fails")
}

func TestThatPanics(t *testing.T) {
	labrpc.MakeNetwork()
	go panic("it always panics")
	select {}
}
