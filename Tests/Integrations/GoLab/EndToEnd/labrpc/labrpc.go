// Package labrpc simulates a network between nodes in one process. It has the functions that courses' labs use, and all
// calls pass through processReq, as they do there.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"strings"
	"sync"
	"time"
)

type Server struct{ handler interface{} }

func MakeServer(handler interface{}) *Server { return &Server{handler} }

type Network struct {
	mutex   sync.Mutex
	servers map[interface{}]*Server
	links   map[interface{}]interface{}
	enabled map[interface{}]bool
}

func MakeNetwork() *Network {
	return &Network{
		servers: map[interface{}]*Server{}, links: map[interface{}]interface{}{}, enabled: map[interface{}]bool{},
	}
}

type ClientEnd struct {
	name    interface{}
	network *Network
}

type reqMsg struct {
	endname interface{}
	svcMeth string
	args    []byte
	replyCh chan replyMsg
}

type replyMsg struct {
	ok    bool
	reply []byte
}

func (n *Network) MakeEnd(name interface{}) *ClientEnd { return &ClientEnd{name, n} }

func (n *Network) Connect(end interface{}, server interface{}) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	n.links[end] = server
}

func (n *Network) Enable(end interface{}, isEnabled bool) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	n.enabled[end] = isEnabled
}

func (n *Network) AddServer(name interface{}, server *Server) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	n.servers[name] = server
}

func (n *Network) DeleteServer(name interface{}) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	delete(n.servers, name)
}

// Call runs a method such as "Raft.RequestVote" on the server behind the end. It returns false if the server can't be
// reached.
func (e *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	request := reqMsg{e.name, method, encoded(args), make(chan replyMsg)}
	go e.network.processReq(request)
	answer := <-request.replyCh
	if answer.ok {
		decode(answer.reply, reply)
	}
	return answer.ok
}

func (n *Network) processReq(request reqMsg) {
	n.mutex.Lock()
	server := n.servers[n.links[request.endname]]
	isEnabled := n.enabled[request.endname]
	n.mutex.Unlock()
	time.Sleep(time.Millisecond)
	if server == nil || !isEnabled {
		request.replyCh <- replyMsg{}
		return
	}
	method := reflect.ValueOf(server.handler).MethodByName(request.svcMeth[strings.Index(request.svcMeth, ".")+1:])
	args := reflect.New(method.Type().In(0).Elem())
	decode(request.args, args.Interface())
	reply := reflect.New(method.Type().In(1).Elem())
	method.Call([]reflect.Value{args, reply})
	request.replyCh <- replyMsg{true, encoded(reply.Interface())}
}

// Nodes share no memory.
func encoded(value interface{}) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func decode(data []byte, value interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		panic(err)
	}
}
