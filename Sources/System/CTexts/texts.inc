// Written by generate.sh.
{"commit-and-die.raft", (const char[]){
#embed "../../Teaching/Script/Answers/commit-and-die.raft"
, 0}},
{"empty-entry.raft", (const char[]){
#embed "../../Teaching/Script/Answers/empty-entry.raft"
, 0}},
{"even-number.raft", (const char[]){
#embed "../../Teaching/Script/Answers/even-number.raft"
, 0}},
{"find-leader.raft", (const char[]){
#embed "../../Teaching/Script/Answers/find-leader.raft"
, 0}},
{"half-copied.raft", (const char[]){
#embed "../../Teaching/Script/Answers/half-copied.raft"
, 0}},
{"indices.raft", (const char[]){
#embed "../../Teaching/Script/Answers/indices.raft"
, 0}},
{"joint-consensus.raft", (const char[]){
#embed "../../Teaching/Script/Answers/joint-consensus.raft"
, 0}},
{"liar.raft", (const char[]){
#embed "../../Teaching/Script/Answers/liar.raft"
, 0}},
{"lost-quorum.raft", (const char[]){
#embed "../../Teaching/Script/Answers/lost-quorum.raft"
, 0}},
{"new-node.raft", (const char[]){
#embed "../../Teaching/Script/Answers/new-node.raft"
, 0}},
{"paxos.raft", (const char[]){
#embed "../../Teaching/Script/Answers/paxos.raft"
, 0}},
{"two-sites.raft", (const char[]){
#embed "../../Teaching/Script/Answers/two-sites.raft"
, 0}},
{"basics.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/basics.raft"
, 0}},
{"break-it.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/break-it.raft"
, 0}},
{"cloudflare.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/cloudflare.raft"
, 0}},
{"commit.etcd.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/commit.etcd.raft"
, 0}},
{"commit.nodes.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/commit.nodes.raft"
, 0}},
{"commit.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/commit.raft"
, 0}},
{"copies.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/copies.raft"
, 0}},
{"deaf-leader.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/deaf-leader.raft"
, 0}},
{"disruptive-rejoin.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/disruptive-rejoin.raft"
, 0}},
{"election.etcd.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/election.etcd.raft"
, 0}},
{"election.nodes.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/election.nodes.raft"
, 0}},
{"election.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/election.raft"
, 0}},
{"exactly-once.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/exactly-once.raft"
, 0}},
{"false-acknowledgement.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/false-acknowledgement.raft"
, 0}},
{"figure-7.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/figure-7.raft"
, 0}},
{"figure-8.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/figure-8.raft"
, 0}},
{"leader-crash.etcd.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/leader-crash.etcd.raft"
, 0}},
{"leader-crash.nodes.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/leader-crash.nodes.raft"
, 0}},
{"leader-crash.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/leader-crash.raft"
, 0}},
{"leases.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/leases.raft"
, 0}},
{"minority.etcd.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/minority.etcd.raft"
, 0}},
{"minority.nodes.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/minority.nodes.raft"
, 0}},
{"minority.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/minority.raft"
, 0}},
{"nats.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/nats.raft"
, 0}},
{"phones.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/phones.raft"
, 0}},
{"phones.seats.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/phones.seats.raft"
, 0}},
{"snapshot.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/snapshot.raft"
, 0}},
{"split-brain.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/split-brain.raft"
, 0}},
{"split-vote.etcd.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/split-vote.etcd.raft"
, 0}},
{"split-vote.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/split-vote.raft"
, 0}},
{"stale-read.etcd.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/stale-read.etcd.raft"
, 0}},
{"stale-read.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/stale-read.raft"
, 0}},
{"timing.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/timing.raft"
, 0}},
{"vote-on-disk.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/vote-on-disk.raft"
, 0}},
{"who-may-lead.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/who-may-lead.raft"
, 0}},
{"zombie-leader.raft", (const char[]){
#embed "../../Teaching/Script/Lessons/zombie-leader.raft"
, 0}},
{"blind-heartbeat.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/blind-heartbeat.raft"
, 0}},
{"commit-unbounded.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/commit-unbounded.raft"
, 0}},
{"cut-always.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/cut-always.raft"
, 0}},
{"early-answer.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/early-answer.raft"
, 0}},
{"followers.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/followers.raft"
, 0}},
{"forgetful.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/forgetful.raft"
, 0}},
{"late-term.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/late-term.raft"
, 0}},
{"longest-log.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/longest-log.raft"
, 0}},
{"lost-vote.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/lost-vote.raft"
, 0}},
{"match-by-length.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/match-by-length.raft"
, 0}},
{"no-retry.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/no-retry.raft"
, 0}},
{"no-step-down.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/no-step-down.raft"
, 0}},
{"old-clients.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/old-clients.raft"
, 0}},
{"old-copies.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/old-copies.raft"
, 0}},
{"old-leader.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/old-leader.raft"
, 0}},
{"old-term-commit.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/old-term-commit.raft"
, 0}},
{"restless.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/restless.raft"
, 0}},
{"second-vote.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/second-vote.raft"
, 0}},
{"stale-replies.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/stale-replies.raft"
, 0}},
{"two-crashes.raft", (const char[]){
#embed "../../Teaching/Script/Mistakes/two-crashes.raft"
, 0}},
{"figure-8c.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/figure-8c.raft"
, 0}},
{"first-write.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/first-write.raft"
, 0}},
{"last-copy.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/last-copy.raft"
, 0}},
{"longer-log.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/longer-log.raft"
, 0}},
{"lost-entry.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/lost-entry.raft"
, 0}},
{"no-answer.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/no-answer.raft"
, 0}},
{"old-answer.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/old-answer.raft"
, 0}},
{"two-down.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/two-down.raft"
, 0}},
{"two-leaders.raft", (const char[]){
#embed "../../Teaching/Script/Tasks/two-leaders.raft"
, 0}},
// The page in a browser serves no audience, and records no lab.
#ifndef __wasm__
{"calls.go", (const char[]){
#embed "../../Integrations/GoLab/calls.go"
, 0}},
{"passage.go", (const char[]){
#embed "../../Integrations/GoLab/passage.go"
, 0}},
{"recorder.go", (const char[]){
#embed "../../Integrations/GoLab/recorder.go"
, 0}},
{"node.js", (const char[]){
#embed "../../Integrations/Phones/node.js"
, 0}},
{"audience.html", (const char[]){
#embed "../../Screen/Audience/audience.html"
, 0}},
{"lectern.js", (const char[]){
#embed "../../Screen/Audience/lectern.js"
, 0}},
{"seat.js", (const char[]){
#embed "../../Screen/Audience/seat.js"
, 0}},
{"diagram.js", (const char[]){
#embed "../../Screen/WebPicture/Browser/diagram.js"
, 0}},
{"elements.js", (const char[]){
#embed "../../Screen/WebPicture/Browser/elements.js"
, 0}},
{"lenses.js", (const char[]){
#embed "../../Screen/WebPicture/Browser/lenses.js"
, 0}},
{"logs.js", (const char[]){
#embed "../../Screen/WebPicture/Browser/logs.js"
, 0}},
{"motion.js", (const char[]){
#embed "../../Screen/WebPicture/Browser/motion.js"
, 0}},
{"network.js", (const char[]){
#embed "../../Screen/WebPicture/Browser/network.js"
, 0}},
{"ring.js", (const char[]){
#embed "../../Screen/WebPicture/Browser/ring.js"
, 0}},
{"scene.css", (const char[]){
#embed "../../Screen/WebPicture/Browser/scene.css"
, 0}},
{"scene.js", (const char[]){
#embed "../../Screen/WebPicture/Browser/scene.js"
, 0}},
#endif
