package labrpc

// Records the calls where they pass through the network, also those of servers that are processes. This is for the
// labrpc.go of MIT's course.

func (network *Network) MakeEnd(name interface{}) *ClientEnd {
	recordingOf(network).note(recordedLine{Made: recordedName(name), By: recordedGoroutine()})
	return network.makeEndUnrecorded(name)
}

// The others hear a server from the moment at which its ends are enabled, so the line comes before it. It comes after the
// moment at which they are disabled.
func (network *Network) Enable(end interface{}, isEnabled bool) {
	line := recordedLine{End: recordedName(end), IsEnabled: &isEnabled}
	if isEnabled {
		recordingOf(network).note(line)
	}
	network.enableUnrecorded(end, isEnabled)
	if !isEnabled {
		recordingOf(network).note(line)
	}
}

func (network *Network) processReq(request reqMsg) {
	recording := recordingOf(network)
	if recording == nil || !isRaftMethod(request.svcMeth, request.args) {
		network.processReqUnrecorded(request)
		return
	}
	call := recording.begin(request.endname, request.svcMeth, request.args, false)
	caller, answers := request.replyCh, make(chan replyMsg)
	request.replyCh = answers
	go func() {
		answer := <-answers
		recording.finish(call, answer.ok, answer.reply, false)
		caller <- answer
	}()
	network.processReqUnrecorded(request)
}
