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

func start(t *testing.T, count int) *cluster {
	c := &cluster{labrpc.MakeNetwork(), make([]*Raft, count), map[int]bool{}}
	for node := range c.nodes {
		ends := make([]*labrpc.ClientEnd, count)
		for peer := range ends {
			ends[peer] = c.network.MakeEnd(end(node, peer))
			c.network.Connect(end(node, peer), peer)
			c.network.Enable(end(node, peer), true)
		}
		c.nodes[node] = Make(ends, node)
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
	c := start(t, count)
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

// A follower misses an entry, and then the leader is gone.
func TestOldLog(t *testing.T) {
	c := start(t, 3)
	time.Sleep(500 * time.Millisecond)
	for _, leader := range c.leaders() {
		fmt.Println("the leader is server", leader)
		follower := (leader + 1) % 3
		c.connect(follower, false)
		c.nodes[leader].Submit(1)
		time.Sleep(500 * time.Millisecond)
		c.connect(leader, false)
		c.connect(follower, true)
	}
	time.Sleep(time.Second)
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
