#!/usr/bin/env node
// A Raft node with a key-value store in JavaScript. It speaks Maelstrom's protocol, with other names than raft.py, entries
// that count from 0, and the fields inside of "args" and "reply".
"use strict";

const fs = require("fs");
const readline = require("readline");

const HEARTBEAT = 100;
const node = {name: "", peers: [], role: "follower", term: 0, votedFor: null, log: [], commitIndex: -1, applied: -1};
const store = new Map();
const requests = new Map();
const waiting = new Map();
let next = {}, match = {}, votes = new Set(), lastId = 0, timer;
// In simulated time: the time of the last tick, and the state of the random numbers.
let now, seed;

function random() {
  if (seed === undefined) return Math.random();
  seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0;
  return seed / 2 ** 32;
}

const answer = (message, body) => send(message.src, {...body, in_reply_to: message.body.msg_id});
const lastTerm = () => (node.log.length ? node.log[node.log.length - 1].Term : 0);
const majority = () => Math.floor((node.peers.length + 1) / 2) + 1;

// Term, vote and log are on disk before a message leaves (Figure 2).
const file = `${process.env.RAFT_DATA}/state`;
let saved = "";

function send(dest, body) {
  const state = JSON.stringify([node.term, node.votedFor, node.log]);
  if (process.env.RAFT_DATA && state !== saved) {
    fs.writeFileSync(`${file}.new`, state);
    fs.renameSync(`${file}.new`, file);
    saved = state;
  }
  process.stdout.write(JSON.stringify({src: node.name, dest, body}) + "\n");
}

function ask(peer, type, args) {
  requests.set(++lastId, args);
  send(peer, {type, msg_id: lastId, args});
}

function restartTimer() {
  const time = node.role === "leader" ? HEARTBEAT : 400 + 400 * random();
  const action = node.role === "leader" ? beat : campaign;
  if (now === undefined) clearTimeout(timer);
  timer = now === undefined ? setTimeout(action, time) : {action, due: now + time};
}

function adopt(term) {
  if (term <= node.term) return;
  const wasLeader = node.role === "leader";
  Object.assign(node, {term, votedFor: null, role: "follower"});
  if (wasLeader) restartTimer();
}

function campaign() {
  Object.assign(node, {term: node.term + 1, votedFor: node.name, role: "candidate"});
  votes = new Set([node.name]);
  restartTimer();
  const last = {LastLogIndex: node.log.length - 1, LastLogTerm: lastTerm()};
  for (const peer of node.peers) ask(peer, "RequestVote", {Term: node.term, CandidateId: node.name, ...last});
  lead();
}

function lead() {
  if (node.role !== "candidate" || votes.size < majority()) return;
  node.role = "leader";
  for (const peer of node.peers) [next[peer], match[peer]] = [node.log.length, -1];
  beat();
}

function beat() {
  node.peers.forEach(replicate);
  restartTimer();
}

function replicate(peer) {
  const previous = next[peer] - 1;
  ask(peer, "AppendEntries", {
    Term: node.term, LeaderId: node.name, PrevLogIndex: previous,
    PrevLogTerm: previous < 0 ? 0 : node.log[previous].Term, Entries: node.log.slice(next[peer]),
    LeaderCommit: node.commitIndex,
  });
}

function apply() {
  while (node.applied < node.commitIndex) {
    const entry = node.log[++node.applied];
    const result = perform(entry.Command);
    const client = waiting.get(node.applied);
    waiting.delete(node.applied);
    if (client && client.term === entry.Term) answer(client.message, result);
  }
}

function perform({type, key, value, from, to}) {
  if (type === "write") {
    store.set(key, value);
    return {type: "write_ok"};
  }
  if (!store.has(key)) return {type: "error", code: 20, text: "no such key"};
  if (type === "read") return {type: "read_ok", value: store.get(key)};
  if (store.get(key) !== from) return {type: "error", code: 22, text: "another value"};
  store.set(key, to);
  return {type: "cas_ok"};
}

const handlers = {
  init(message, body) {
    node.name = body.node_id;
    seed = body.seed;
    node.peers = body.node_ids.filter((name) => name !== node.name);
    if (fs.existsSync(file)) [node.term, node.votedFor, node.log] = JSON.parse(fs.readFileSync(file));
    restartTimer();
    answer(message, {type: "init_ok"});
  },
  tick(message, body) {
    now = body.now;
    body.messages.forEach(handle);
    if (timer.due <= now) timer.action();
    answer(message, {type: "tick_ok", wait: Math.ceil(timer.due - now)});
  },
  RequestVote(message, {args}) {
    adopt(args.Term);
    const isOlder = args.LastLogTerm < lastTerm()
      || args.LastLogTerm === lastTerm() && args.LastLogIndex < node.log.length - 1;
    const VoteGranted = args.Term === node.term && !isOlder && [null, args.CandidateId].includes(node.votedFor);
    if (VoteGranted) {
      node.votedFor = args.CandidateId;
      restartTimer();
    }
    answer(message, {type: "RequestVoteReply", reply: {Term: node.term, VoteGranted}});
  },
  RequestVoteReply(message, {reply}, asked) {
    adopt(reply.Term);
    if (reply.VoteGranted && asked.Term === node.term) votes.add(message.src);
    lead();
  },
  AppendEntries(message, {args}) {
    adopt(args.Term);
    let Success = args.Term === node.term;
    if (Success) {
      node.role = "follower";
      restartTimer();
      Success = args.PrevLogIndex < 0 || node.log[args.PrevLogIndex]?.Term === args.PrevLogTerm;
    }
    if (Success) {
      args.Entries.forEach((entry, offset) => {
        const index = args.PrevLogIndex + 1 + offset;
        if (node.log[index]?.Term !== entry.Term) node.log.splice(index, Infinity, entry);
      });
      const last = args.PrevLogIndex + args.Entries.length;
      node.commitIndex = Math.max(node.commitIndex, Math.min(args.LeaderCommit, last));
      apply();
    }
    answer(message, {type: "AppendEntriesReply", reply: {Term: node.term, Success}});
  },
  AppendEntriesReply(message, {reply}, asked) {
    adopt(reply.Term);
    const peer = message.src;
    if (node.role !== "leader" || asked.Term !== node.term) return;
    if (!reply.Success) {
      next[peer] = Math.max(0, Math.min(next[peer], asked.PrevLogIndex));
      return replicate(peer);
    }
    match[peer] = Math.max(match[peer], asked.PrevLogIndex + asked.Entries.length);
    next[peer] = Math.max(next[peer], match[peer] + 1);
    commit();
  },
};

function commit() {
  const copies = [node.log.length - 1, ...node.peers.map((peer) => match[peer])].sort((a, b) => b - a);
  const index = copies[majority() - 1];
  if (index > node.commitIndex && node.log[index].Term === node.term) node.commitIndex = index;
  apply();
}

function client(message, body) {
  if (node.role !== "leader") return answer(message, {type: "error", code: 11, text: "not the leader"});
  node.log.push({Term: node.term, Command: body});
  waiting.set(node.log.length - 1, {term: node.term, message});
  node.peers.forEach(replicate);
  commit();
}

function handle(message) {
  const {body} = message;
  const asked = requests.get(body.in_reply_to);
  requests.delete(body.in_reply_to);
  (handlers[body.type] ?? client)(message, body, asked);
}

const lines = readline.createInterface({input: process.stdin});
lines.on("line", (line) => handle(JSON.parse(line))).on("close", () => process.exit(0));
