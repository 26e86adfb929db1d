// Three durable nodes of libraft (dqlite's Raft) on 127.0.0.1, under clients that wait for each write. Prints JSON.
// All nodes share one event loop, or with `apart` each has a process.
// The state machine is empty, and the clients call the leader directly.
//
// usage: libraft DIRECTORY SECONDS CLIENTS VALUE-SIZE PORT PORT PORT [apart]
#include <raft.h>
#include <raft/uv.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { NODES = 3, LATENCY_MAX_US = 1000000, WARM_UP_MS = 1000 };

struct node {
    struct raft raft;
    struct raft_io io;
    struct raft_uv_transport transport;
    struct raft_fsm machine;
    char address[32];
    char directory[4096];
};

struct client {
    struct raft_apply request;
    uint64_t sent_at;
};

static struct node nodes[NODES];
static struct raft *leader;
static int seconds, client_count, value_size;
static int is_measuring;
static long writes, failures;
// The number of writes by their latency in microseconds.
static long latencies[LATENCY_MAX_US + 1];

static void check(int status, const char *what) {
    if (status == 0) return;
    fprintf(stderr, "%s: %s\n", what, raft_strerror(status));
    exit(1);
}

static int apply_nothing(struct raft_fsm *machine, const struct raft_buffer *command, void **result) {
    *result = NULL;
    return 0;
}

static void send_write(struct client *client);

static void on_answer(struct raft_apply *request, int status, void *result) {
    struct client *client = request->data;
    if (status != 0) {
        failures++;
        return;
    }
    if (is_measuring) {
        uint64_t latency = (uv_hrtime() - client->sent_at) / 1000;
        latencies[latency < LATENCY_MAX_US ? latency : LATENCY_MAX_US]++;
        writes++;
    }
    send_write(client);
}

static void send_write(struct client *client) {
    // libraft frees the value.
    struct raft_buffer value = {.base = raft_calloc(1, value_size), .len = value_size};
    client->request.data = client;
    client->sent_at = uv_hrtime();
    if (raft_apply(leader, &client->request, &value, 1, on_answer) != 0) failures++;
}

static void report(uv_timer_t *timer) {
    int median = 0;
    for (long count = latencies[0]; count * 2 < writes; count += latencies[median]) median++;
    printf("[{\"ops_per_second\": %.0f, \"latency_us\": {\"p50\": %d}, \"failures\": %ld}]\n", (double)writes / seconds,
           median, failures);
    exit(writes == 0);
}

static void begin_measuring(uv_timer_t *timer) {
    is_measuring = 1;
    uv_timer_start(timer, report, seconds * 1000, 0);
}

static void look_for_leader(uv_timer_t *timer) {
    for (int index = 0; index < NODES; index++) {
        if (raft_state(&nodes[index].raft) == RAFT_LEADER) leader = &nodes[index].raft;
    }
    if (leader == NULL) return;
    for (int count = 0; count < client_count; count++) send_write(calloc(1, sizeof(struct client)));
    uv_timer_start(timer, begin_measuring, WARM_UP_MS, 0);
}

static void start(struct node *node, raft_id id, struct raft_configuration *members) {
    mkdir(node->directory, 0700);
    node->machine = (struct raft_fsm){.version = 1, .apply = apply_nothing};
    check(raft_uv_tcp_init(&node->transport, uv_default_loop()), "transport");
    check(raft_uv_init(&node->io, uv_default_loop(), node->directory, &node->transport), "disk");
    check(raft_init(&node->raft, &node->io, &node->machine, id, node->address), "node");
    check(raft_bootstrap(&node->raft, members), "bootstrap");
    // The empty state machine takes no snapshots.
    raft_set_snapshot_threshold(&node->raft, 1u << 30);
    check(raft_start(&node->raft), "start");
}

// Starts a process for each node, and returns its index there. This process ends with the first of them: the leader.
static int fork_nodes(void) {
    pid_t children[NODES];
    for (int index = 0; index < NODES; index++) {
        children[index] = fork();
        if (children[index] == 0) return index;
    }
    int status = 1;
    pid_t ended = wait(&status);
    for (int index = 0; index < NODES; index++) {
        if (children[index] > 0 && children[index] != ended) kill(children[index], SIGKILL);
    }
    while (wait(NULL) > 0) {}
    exit(status != 0);
}

int main(int count, char **arguments) {
    int is_apart = count == 6 + NODES;
    if (count != 5 + NODES && !is_apart) {
        fputs("usage: libraft DIRECTORY SECONDS CLIENTS VALUE-SIZE PORT PORT PORT [apart]\n", stderr);
        return 64;
    }
    seconds = atoi(arguments[2]);
    client_count = atoi(arguments[3]);
    value_size = atoi(arguments[4]);
    struct raft_configuration members;
    raft_configuration_init(&members);
    for (int index = 0; index < NODES; index++) {
        struct node *node = &nodes[index];
        snprintf(node->address, sizeof node->address, "127.0.0.1:%s", arguments[5 + index]);
        snprintf(node->directory, sizeof node->directory, "%s/n%d", arguments[1], index + 1);
        check(raft_configuration_add(&members, index + 1, node->address, RAFT_VOTER), "members");
    }
    signal(SIGPIPE, SIG_IGN);
    int own = is_apart ? fork_nodes() : -1;
    for (int index = 0; index < NODES; index++) {
        if (!is_apart || index == own) start(&nodes[index], index + 1, &members);
    }
    uv_timer_t timer;
    uv_timer_init(uv_default_loop(), &timer);
    uv_timer_start(&timer, look_for_leader, 50, 50);
    return uv_run(uv_default_loop(), UV_RUN_DEFAULT);
}
