package labrpc

// raft-tui adds this to the lab's labrpc.go while the tests are built, and leaves the lab's own file as it is. Without
// RAFT_TUI_RECORDING, a program that was built so does what it always does. With it, each network writes the messages of
// Raft and the servers behind its ends to a file in that directory, with one JSON object a line. The file's name has the
// time, the test and its package. The imports have names of their own, because labrpc.go may have them, too.

import (
	recorderbytes "bytes"
	recorderjson "encoding/json"
	recorderos "os"
	recorderruntime "runtime"
	recorderstrconv "strconv"
	recorderstrings "strings"
	recordersync "sync"
	recordertime "time"
)

// The maximum size of a network's recording.
const recordedBytesMax = 200 << 20

// The networks whose recordings are open. A test leaves older ones behind.
const recordedFilesMax = 50

type recordedNetwork struct {
	recordersync.Mutex
	network *Network
	test    string
	path    string
	began   recordertime.Time
	// Outside of tests, has the first lines until a server starts.
	// The processes of servers have networks without servers.
	head  []byte
	file  *recorderos.File
	bytes int
	calls int
	// The numbers of the type definitions that were written.
	types map[string]int
}

var recorder struct {
	recordersync.Mutex
	networks map[*Network]*recordedNetwork
	open     []*recordedNetwork
	isRaft   map[string]bool
}

type recordedLine struct {
	At   int64       `json:"at"`
	Test string      `json:"test,omitempty"`
	Made interface{} `json:"made,omitempty"`
	// The goroutine that has made an end or started a server.
	By        int         `json:"by,omitempty"`
	Up        interface{} `json:"up,omitempty"`
	Down      interface{} `json:"down,omitempty"`
	End       interface{} `json:"end,omitempty"`
	Server    interface{} `json:"server,omitempty"`
	IsEnabled *bool       `json:"isEnabled,omitempty"`
	Call      int         `json:"call,omitempty"`
	Method    string      `json:"method,omitempty"`
	Ok        *bool       `json:"ok,omitempty"`
	Types     int         `json:"types,omitempty"`
	Message   []byte      `json:"message,omitempty"`
	IsJSON    bool        `json:"isJSON,omitempty"`
	IsGap     bool        `json:"isGap,omitempty"`
}

// Names of servers are numbers or strings. A number 0 would be left out.
func recordedName(name interface{}) interface{} {
	if number, isNumber := name.(int); isNumber {
		return &number
	}
	return name
}

func recordingOf(network *Network) *recordedNetwork {
	recorder.Lock()
	defer recorder.Unlock()
	return recorder.networks[network]
}

func (recording *recordedNetwork) note(line recordedLine) {
	if recording != nil {
		recording.Lock()
		recording.write(line)
		recording.Unlock()
	}
}

// Writes a line. The recording must be locked.
func (recording *recordedNetwork) write(line recordedLine) {
	if recording.bytes > recordedBytesMax {
		return
	}
	line.At = recordertime.Since(recording.began).Nanoseconds()
	text, err := recorderjson.Marshal(line)
	recording.bytes += len(text) + 1
	if err != nil || recording.bytes > recordedBytesMax {
		text, _ = recorderjson.Marshal(recordedLine{At: line.At, IsGap: true})
	}
	text = append(text, '\n')
	if recording.file == nil {
		recording.head = append(recording.head, text...)
	} else {
		recording.file.Write(text)
	}
}

// Creates the file, if there is none yet. The recording must be locked.
func (recording *recordedNetwork) open() {
	if recording.file != nil || recording.bytes > recordedBytesMax {
		return
	}
	clock := recorderstrconv.FormatInt(recording.began.UnixNano(), 10)
	file, err := recorderos.CreateTemp(
		recorderos.Getenv("RAFT_TUI_RECORDING"), "test-"+clock+"-"+recording.test+"-"+recording.path+".")
	if err != nil {
		recording.bytes = recordedBytesMax + 1
		return
	}
	file.Write(recording.head)
	recording.file, recording.head = file, nil
	recorder.Lock()
	defer recorder.Unlock()
	recorder.open = append(recorder.open, recording)
	if len(recorder.open) > recordedFilesMax {
		go recorder.open[0].close()
		delete(recorder.networks, recorder.open[0].network)
		recorder.open = recorder.open[1:]
	}
}

func (recording *recordedNetwork) close() {
	recording.Lock()
	defer recording.Unlock()
	recording.file.Close()
	recording.bytes = recordedBytesMax + 1
}

// Returns the number of the type definitions at the beginning of a message, and the rest of the message. The recording
// must be locked. Each message in gob has all its definitions, which are longer than what it says.
func (recording *recordedNetwork) split(message []byte) (int, []byte) {
	end := 0
	for {
		length, size := recordedUint(message[end:])
		// The definition of a type begins with a negative number, whose lowest bit is 1.
		number, numberSize := recordedUint(message[end+size:])
		if size == 0 || numberSize == 0 || number&1 == 0 || end+size+length > len(message) {
			break
		}
		end += size + length
	}
	if end == 0 {
		return 0, message
	}
	number, isKnown := recording.types[string(message[:end])]
	if !isKnown {
		number = len(recording.types) + 1
		recording.types[string(message[:end])] = number
		recording.write(recordedLine{Types: number, Message: message[:end]})
	}
	return number, message[end:]
}

// Returns a number at the beginning of `text`, and how many bytes it has; 0 if there is none.
func recordedUint(text []byte) (int, int) {
	if len(text) == 0 || text[0] < 128 {
		if len(text) == 0 {
			return 0, 0
		}
		return int(text[0]), 1
	}
	size := 256 - int(text[0])
	if size > 4 || len(text) <= size {
		return 0, 0
	}
	number := 0
	for _, digit := range text[1 : size+1] {
		number = number<<8 | int(digit)
	}
	return number, size + 1
}

// Returns the letters and digits in the path of a package, as a function's name has it.
func recordedPath(path string) string {
	plain := []byte{}
	path = recorderstrings.TrimSuffix(path, "_test")
	for index := 0; index < len(path); index++ {
		letter := path[index]
		if letter == '%' {
			index += 2
		} else if '0' <= letter && letter <= '9' || 'a' <= letter && letter <= 'z' || 'A' <= letter && letter <= 'Z' {
			plain = append(plain, letter)
		}
	}
	// The name of a file is limited.
	if len(plain) > 100 {
		return ""
	}
	return string(plain)
}

// The name and the package of the test that runs on this goroutine: the function that the package testing has called. A
// function inside of a test has names after the test's.
func recordedTest() (string, string) {
	callers := make([]uintptr, 64)
	frames := recorderruntime.CallersFrames(callers[:recorderruntime.Callers(2, callers)])
	called, test, path := "", "", ""
	for {
		frame, more := frames.Next()
		if recorderstrings.HasPrefix(frame.Function, "testing.") {
			return called, path
		}
		start := recorderstrings.LastIndex(frame.Function, "/") + 1
		names := recorderstrings.Split(frame.Function[start:], ".")
		called = ""
		if len(names) > 1 && recorderstrings.HasPrefix(names[1], "Test") {
			called, test, path = names[1], names[1], recordedPath(frame.Function[:start]+names[0])
		}
		if !more {
			return test, path
		}
	}
}

// The number of this goroutine.
func recordedGoroutine() int {
	text := make([]byte, 40)
	words := recorderstrings.Fields(string(text[:recorderruntime.Stack(text, false)]))
	if len(words) < 2 {
		return 0
	}
	number, _ := recorderstrconv.Atoi(words[1])
	return number
}

// Whether calls of a method are Raft's: those of the service Raft, and those with a term. Clients can call services
// thousands of times a second.
func isRaftMethod(method string, message []byte) bool {
	recorder.Lock()
	defer recorder.Unlock()
	known, isKnown := recorder.isRaft[method]
	if !isKnown {
		known = recorderstrings.HasPrefix(method, "Raft.") ||
			recorderbytes.Contains(recorderbytes.ToLower(message), []byte("term"))
		recorder.isRaft[method] = known
	}
	return known
}

func MakeNetwork() *Network {
	network := makeNetworkUnrecorded()
	if recorderos.Getenv("RAFT_TUI_RECORDING") == "" {
		return network
	}
	recording := &recordedNetwork{network: network, began: recordertime.Now(), types: map[string]int{}}
	recording.test, recording.path = recordedTest()
	recording.Lock()
	// A test can end the process before its first server has started.
	if recording.test != "" {
		recording.open()
	}
	recording.write(recordedLine{Test: recording.test})
	recording.Unlock()
	recorder.Lock()
	defer recorder.Unlock()
	if recorder.networks == nil {
		recorder.isRaft = map[string]bool{}
		recorder.networks = map[*Network]*recordedNetwork{}
	}
	recorder.networks[network] = recording
	return network
}

func (network *Network) Connect(end interface{}, server interface{}) {
	recordingOf(network).note(recordedLine{End: recordedName(end), Server: recordedName(server)})
	network.connectUnrecorded(end, server)
}

func (network *Network) AddServer(name interface{}, server *Server) {
	if recording := recordingOf(network); recording != nil {
		recording.Lock()
		recording.open()
		recording.write(recordedLine{Up: recordedName(name), By: recordedGoroutine()})
		recording.Unlock()
	}
	network.addServerUnrecorded(name, server)
}

func (network *Network) DeleteServer(name interface{}) {
	recordingOf(network).note(recordedLine{Down: recordedName(name)})
	network.deleteServerUnrecorded(name)
}

// Writes the beginning of a call. Returns its number.
func (recording *recordedNetwork) begin(end interface{}, method string, arguments []byte, isJSON bool) int {
	recording.Lock()
	defer recording.Unlock()
	recording.calls++
	line := recordedLine{End: recordedName(end), Call: recording.calls, Method: method}
	recording.writeMessage(line, arguments, isJSON)
	return line.Call
}

// Writes the end of a call.
func (recording *recordedNetwork) finish(call int, isAnswered bool, answer []byte, isJSON bool) {
	recording.Lock()
	defer recording.Unlock()
	line := recordedLine{Call: call, Ok: &isAnswered}
	if isAnswered {
		recording.writeMessage(line, answer, isJSON)
	} else {
		recording.write(line)
	}
}

func (recording *recordedNetwork) writeMessage(line recordedLine, message []byte, isJSON bool) {
	line.Message = message
	if line.IsJSON = isJSON; !isJSON {
		line.Types, line.Message = recording.split(message)
	}
	recording.write(line)
}
