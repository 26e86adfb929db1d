// Written by generate.sh.
{"blind-heartbeat.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/blind-heartbeat.raft"
, 0}},
{"commit-unbounded.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/commit-unbounded.raft"
, 0}},
{"cut-always.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/cut-always.raft"
, 0}},
{"early-answer.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/early-answer.raft"
, 0}},
{"followers.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/followers.raft"
, 0}},
{"forgetful.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/forgetful.raft"
, 0}},
{"late-term.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/late-term.raft"
, 0}},
{"longest-log.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/longest-log.raft"
, 0}},
{"lost-vote.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/lost-vote.raft"
, 0}},
{"match-by-length.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/match-by-length.raft"
, 0}},
{"no-retry.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/no-retry.raft"
, 0}},
{"no-step-down.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/no-step-down.raft"
, 0}},
{"old-clients.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/old-clients.raft"
, 0}},
{"old-copies.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/old-copies.raft"
, 0}},
{"old-leader.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/old-leader.raft"
, 0}},
{"old-term-commit.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/old-term-commit.raft"
, 0}},
{"restless.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/restless.raft"
, 0}},
{"second-vote.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/second-vote.raft"
, 0}},
{"stale-replies.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/stale-replies.raft"
, 0}},
{"two-crashes.raft", (const char[]){
#embed "../../Teaching/Exam/Mistakes/two-crashes.raft"
, 0}},
{"add-twice.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/add-twice.raft"
, 0}},
{"blind-read.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/blind-read.raft"
, 0}},
{"count-copies.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/count-copies.raft"
, 0}},
{"half-enough.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/half-enough.raft"
, 0}},
{"lone-commit.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/lone-commit.raft"
, 0}},
{"lost-disk.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/lost-disk.raft"
, 0}},
{"new-leader.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/new-leader.raft"
, 0}},
{"no-winner.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/no-winner.raft"
, 0}},
{"old-log-wins.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/old-log-wins.raft"
, 0}},
{"overwrite.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/overwrite.raft"
, 0}},
{"rival-logs.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/rival-logs.raft"
, 0}},
{"vote-twice.raft", (const char[]){
#embed "../../Teaching/Homework/Exercises/vote-twice.raft"
, 0}},
{"figure-8c.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/figure-8c.raft"
, 0}},
{"first-write.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/first-write.raft"
, 0}},
{"last-copy.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/last-copy.raft"
, 0}},
{"longer-log.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/longer-log.raft"
, 0}},
{"lost-entry.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/lost-entry.raft"
, 0}},
{"no-answer.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/no-answer.raft"
, 0}},
{"old-answer.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/old-answer.raft"
, 0}},
{"two-down.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/two-down.raft"
, 0}},
{"two-leaders.raft", (const char[]){
#embed "../../Teaching/Homework/Tasks/two-leaders.raft"
, 0}},
{"commit-and-die.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/commit-and-die.raft"
, 0}},
{"empty-entry.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/empty-entry.raft"
, 0}},
{"even-number.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/even-number.raft"
, 0}},
{"find-leader.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/find-leader.raft"
, 0}},
{"half-copied.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/half-copied.raft"
, 0}},
{"indices.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/indices.raft"
, 0}},
{"joint-consensus.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/joint-consensus.raft"
, 0}},
{"liar.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/liar.raft"
, 0}},
{"lost-quorum.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/lost-quorum.raft"
, 0}},
{"new-node.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/new-node.raft"
, 0}},
{"paxos.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/paxos.raft"
, 0}},
{"two-sites.raft", (const char[]){
#embed "../../Teaching/Lessons/Answers/two-sites.raft"
, 0}},
{"answerByIndexAndTerm.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/answerByIndexAndTerm.raft"
, 0}},
{"commitOnlyOwnTerm.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/commitOnlyOwnTerm.raft"
, 0}},
{"commitOnlyProven.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/commitOnlyProven.raft"
, 0}},
{"configurationAfterOwnCommit.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/configurationAfterOwnCommit.raft"
, 0}},
{"electionRestriction.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/electionRestriction.raft"
, 0}},
{"exactlyOnce.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/exactlyOnce.raft"
, 0}},
{"jointNeedsBothMajorities.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/jointNeedsBothMajorities.raft"
, 0}},
{"keepMatchingSuffix.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/keepMatchingSuffix.raft"
, 0}},
{"leaseExpires.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/leaseExpires.raft"
, 0}},
{"logMatching.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/logMatching.raft"
, 0}},
{"majorityCommits.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/majorityCommits.raft"
, 0}},
{"majorityElects.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/majorityElects.raft"
, 0}},
{"oneChangeAtATime.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/oneChangeAtATime.raft"
, 0}},
{"persistBeforeReply.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/persistBeforeReply.raft"
, 0}},
{"readIndexNeedsMajority.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/readIndexNeedsMajority.raft"
, 0}},
{"readIndexNeedsOwnTermCommit.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/readIndexNeedsOwnTermCommit.raft"
, 0}},
{"refuseEarlierTerm.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/refuseEarlierTerm.raft"
, 0}},
{"rememberIdentity.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/rememberIdentity.raft"
, 0}},
{"snapshotHoldsSessions.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/snapshotHoldsSessions.raft"
, 0}},
{"stepDownOnLaterTerm.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/stepDownOnLaterTerm.raft"
, 0}},
{"truncateOnlyOnConflict.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/truncateOnlyOnConflict.raft"
, 0}},
{"truncateWholeTail.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/truncateWholeTail.raft"
, 0}},
{"voteOncePerTerm.raft", (const char[]){
#embed "../../Teaching/Lessons/Rules/voteOncePerTerm.raft"
, 0}},
{"availability.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/availability.raft"
, 0}},
{"basics.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/basics.raft"
, 0}},
{"break-it.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/break-it.raft"
, 0}},
{"cloudflare.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/cloudflare.raft"
, 0}},
{"commit.etcd.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/commit.etcd.raft"
, 0}},
{"commit.nodes.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/commit.nodes.raft"
, 0}},
{"commit.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/commit.raft"
, 0}},
{"copies.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/copies.raft"
, 0}},
{"deaf-leader.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/deaf-leader.raft"
, 0}},
{"disruptive-rejoin.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/disruptive-rejoin.raft"
, 0}},
{"election.etcd.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/election.etcd.raft"
, 0}},
{"election.nodes.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/election.nodes.raft"
, 0}},
{"election.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/election.raft"
, 0}},
{"exactly-once.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/exactly-once.raft"
, 0}},
{"false-acknowledgement.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/false-acknowledgement.raft"
, 0}},
{"figure-7.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/figure-7.raft"
, 0}},
{"figure-8.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/figure-8.raft"
, 0}},
{"leader-crash.etcd.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/leader-crash.etcd.raft"
, 0}},
{"leader-crash.nodes.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/leader-crash.nodes.raft"
, 0}},
{"leader-crash.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/leader-crash.raft"
, 0}},
{"leases.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/leases.raft"
, 0}},
{"membership.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/membership.raft"
, 0}},
{"minority.etcd.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/minority.etcd.raft"
, 0}},
{"minority.nodes.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/minority.nodes.raft"
, 0}},
{"minority.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/minority.raft"
, 0}},
{"nats.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/nats.raft"
, 0}},
{"phones.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/phones.raft"
, 0}},
{"phones.seats.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/phones.seats.raft"
, 0}},
{"snapshot.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/snapshot.raft"
, 0}},
{"split-brain.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/split-brain.raft"
, 0}},
{"split-vote.etcd.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/split-vote.etcd.raft"
, 0}},
{"split-vote.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/split-vote.raft"
, 0}},
{"stale-read.etcd.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/stale-read.etcd.raft"
, 0}},
{"stale-read.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/stale-read.raft"
, 0}},
{"test-clients.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/test-clients.raft"
, 0}},
{"test-elections.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/test-elections.raft"
, 0}},
{"test-members.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/test-members.raft"
, 0}},
{"test-replication.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/test-replication.raft"
, 0}},
{"test-safety.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/test-safety.raft"
, 0}},
{"timing.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/timing.raft"
, 0}},
{"vote-on-disk.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/vote-on-disk.raft"
, 0}},
{"who-may-lead.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/who-may-lead.raft"
, 0}},
{"zombie-leader.raft", (const char[]){
#embed "../../Teaching/Lessons/Scripts/zombie-leader.raft"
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
#embed "../../Screen/AudienceServer/audience.html"
, 0}},
{"lectern.js", (const char[]){
#embed "../../Screen/AudienceServer/lectern.js"
, 0}},
{"seat.js", (const char[]){
#embed "../../Screen/AudienceServer/seat.js"
, 0}},
{"diagram.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/diagram.js"
, 0}},
{"elements.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/elements.js"
, 0}},
{"futures.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/futures.js"
, 0}},
{"lenses.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/lenses.js"
, 0}},
{"logs.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/logs.js"
, 0}},
{"motion.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/motion.js"
, 0}},
{"network.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/network.js"
, 0}},
{"ring.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/ring.js"
, 0}},
{"scene.css", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/scene.css"
, 0}},
{"scene.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/scene.js"
, 0}},
{"space.js", (const char[]){
#embed "../../Screen/BrowserDrawing/Browser/space.js"
, 0}},
#endif
