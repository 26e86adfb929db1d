# Like the makefile of the course's labs, in which servers are processes.
RUN =

raft: .FORCE
	cd raft && go test $(RUN)

# Leaves a process behind that prints until nothing reads it, like a server after its test has crashed.
orphan: .FORCE
	while echo; do sleep 0.1; done &

.FORCE:
