package labrpc

// Records the calls of clients' ends. This is for a labrpc.go whose network has no function through which all calls pass.

type recordedEnd struct {
	name      interface{}
	recording *recordedNetwork
}

var recordedEnds recordersync.Map

func (network *Network) MakeEnd(name interface{}) *ClientEnd {
	end := network.makeEndUnrecorded(name)
	if recording := recordingOf(network); recording != nil {
		recording.note(recordedLine{Made: recordedName(name), By: recordedGoroutine()})
		recordedEnds.Store(end, recordedEnd{name, recording})
	}
	return end
}

func (end *ClientEnd) Call(method string, arguments interface{}, reply interface{}) bool {
	known, isKnown := recordedEnds.Load(end)
	if !isKnown {
		return end.callUnrecorded(method, arguments, reply)
	}
	recorded := known.(recordedEnd)
	text, err := recorderjson.Marshal(arguments)
	if !isRaftMethod(method, text) {
		return end.callUnrecorded(method, arguments, reply)
	}
	if err != nil {
		recorded.recording.note(recordedLine{IsGap: true})
	}
	call := recorded.recording.begin(recorded.name, method, text, true)
	isAnswered := end.callUnrecorded(method, arguments, reply)
	if text, err = recorderjson.Marshal(reply); err != nil {
		recorded.recording.note(recordedLine{IsGap: true})
	}
	recorded.recording.finish(call, isAnswered, text, true)
	return isAnswered
}
