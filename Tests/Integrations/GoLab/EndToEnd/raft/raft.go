// Package raft elects leaders that copy their whole log to the others again and again. It isn't a solution of a lab: it
// applies nothing, stores nothing, and has mistakes that the environment can switch on.
package raft

import (
	"math/rand"
	"os"
	"sync"
	"time"

	"lab/labrpc"
)

type Raft struct {
	mutex    sync.Mutex
	peers    []*labrpc.ClientEnd
	me       int
	term     int
	votedFor int
	leads    bool
	log      []Entry
	copies   []int
	commit   int
	deadline time.Time
	nextBeat time.Time
	isDead   bool
}

type Entry struct{ Term, Command int }

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm int
	Entries                                   []Entry
	LeaderCommit                              int
}

type AppendEntriesReply struct {
	Term    int
	Success bool
}

// Make starts a node. One with held timers sends requests only when it is told to.
func Make(peers []*labrpc.ClientEnd, me int, isHeld bool) *Raft {
	rf := &Raft{peers: peers, me: me, votedFor: -1}
	rf.restartTimer()
	if !isHeld {
		go rf.run()
	}
	return rf
}

func (rf *Raft) State() (term int, leads bool) {
	rf.mutex.Lock()
	defer rf.mutex.Unlock()
	return rf.term, rf.leads
}

// Submit adds an entry to the log if this node leads.
func (rf *Raft) Submit(command int) {
	rf.mutex.Lock()
	defer rf.mutex.Unlock()
	if rf.leads {
		rf.log = append(rf.log, Entry{rf.term, command})
	}
}

// Replicate sends the leader's log to the others, and waits for all replies.
func (rf *Raft) Replicate() {
	rf.mutex.Lock()
	replies := rf.sendHeartbeats()
	rf.mutex.Unlock()
	replies.Wait()
}

// Campaign starts an election, and waits for all replies.
func (rf *Raft) Campaign() {
	rf.mutex.Lock()
	replies := rf.campaign()
	rf.mutex.Unlock()
	replies.Wait()
}

func (rf *Raft) Kill() {
	rf.mutex.Lock()
	defer rf.mutex.Unlock()
	rf.isDead = true
}

func (rf *Raft) restartTimer() {
	rf.deadline = time.Now().Add(time.Duration(150+rand.Intn(300)) * time.Millisecond)
}

func (rf *Raft) lastTerm() int {
	if len(rf.log) == 0 {
		return 0
	}
	return rf.log[len(rf.log)-1].Term
}

func (rf *Raft) isOlder(lastTerm int, length int) bool {
	return lastTerm < rf.lastTerm() || lastTerm == rf.lastTerm() && length < len(rf.log)
}

func (rf *Raft) follow(term int) {
	if term > rf.term {
		rf.term, rf.votedFor, rf.leads = term, -1, false
	}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mutex.Lock()
	defer rf.mutex.Unlock()
	rf.follow(args.Term)
	isFree := rf.votedFor < 0 || rf.votedFor == args.CandidateId || os.Getenv("MISTAKE") == "two-votes"
	isOlder := rf.isOlder(args.LastLogTerm, args.LastLogIndex) && os.Getenv("MISTAKE") != "older-log"
	if args.Term == rf.term && isFree && !isOlder {
		rf.votedFor, reply.VoteGranted = args.CandidateId, true
		rf.restartTimer()
	}
	reply.Term = rf.term
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mutex.Lock()
	defer rf.mutex.Unlock()
	rf.follow(args.Term)
	if args.Term == rf.term {
		reply.Success = true
		rf.restartTimer()
		length := len(args.Entries)
		if length > 0 && !rf.isOlder(args.Entries[length-1].Term, length) {
			rf.log = args.Entries
		}
	}
	reply.Term = rf.term
}

func (rf *Raft) run() {
	for {
		time.Sleep(10 * time.Millisecond)
		rf.mutex.Lock()
		if rf.isDead {
			rf.mutex.Unlock()
			return
		}
		if rf.leads {
			if time.Now().After(rf.nextBeat) {
				rf.nextBeat = time.Now().Add(50 * time.Millisecond)
				rf.sendHeartbeats()
			}
		} else if time.Now().After(rf.deadline) {
			rf.campaign()
		}
		rf.mutex.Unlock()
	}
}

func (rf *Raft) countCopies() {
	for index := rf.commit + 1; index <= len(rf.log); index++ {
		count := 1
		for _, copied := range rf.copies {
			if copied >= index {
				count++
			}
		}
		isCounted := count > len(rf.peers)/2 && rf.log[index-1].Term == rf.term
		if isCounted || os.Getenv("MISTAKE") == "early-commit" {
			rf.commit = index
		}
	}
}

func (rf *Raft) sendHeartbeats() *sync.WaitGroup {
	rf.countCopies()
	replies := &sync.WaitGroup{}
	for peer := range rf.peers {
		if peer != rf.me {
			replies.Add(1)
			go func(peer int, args AppendEntriesArgs) {
				defer replies.Done()
				var reply AppendEntriesReply
				if rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {
					rf.mutex.Lock()
					rf.follow(reply.Term)
					if reply.Success && rf.term == args.Term && len(args.Entries) > rf.copies[peer] {
						rf.copies[peer] = len(args.Entries)
					}
					rf.mutex.Unlock()
				}
			}(peer, AppendEntriesArgs{Term: rf.term, LeaderId: rf.me, Entries: rf.log, LeaderCommit: rf.commit})
		}
	}
	return replies
}

func (rf *Raft) campaign() *sync.WaitGroup {
	rf.term, rf.votedFor = rf.term+1, rf.me
	rf.restartTimer()
	votes := 1
	replies := &sync.WaitGroup{}
	for peer := range rf.peers {
		if peer != rf.me {
			replies.Add(1)
			go func(peer int, args RequestVoteArgs) {
				defer replies.Done()
				var reply RequestVoteReply
				if !rf.peers[peer].Call("Raft.RequestVote", &args, &reply) {
					return
				}
				rf.mutex.Lock()
				defer rf.mutex.Unlock()
				rf.follow(reply.Term)
				if reply.VoteGranted && rf.term == args.Term {
					votes++
					if votes == len(rf.peers)/2+1 {
						rf.leads, rf.copies = true, make([]int, len(rf.peers))
					}
				}
			}(peer, RequestVoteArgs{rf.term, rf.me, len(rf.log), rf.lastTerm()})
		}
	}
	return replies
}
