# shellcheck shell=bash
# Shows that a long build or test run is still at work.

# The time between two lines of progress.
progress_seconds=${PROGRESS_SECONDS:-20}

time_text() { printf '%d min %02d s' $(($1 / 60)) $(($1 % 60)); }

# Removes a counter that is redrawn in a terminal's last line.
clear_line() { if [ -t 1 ]; then printf '\r\033[K'; fi; }

# with_progress TEXT COMMAND...: runs a command, and meanwhile prints the time and the text at intervals.
with_progress() {
    local status=0
    (
        shown=$SECONDS
        while sleep 1 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
            [ $SECONDS -ge $((shown + progress_seconds)) ] || continue
            shown=$SECONDS
            clear_line
            echo "$(time_text $SECONDS): $1"
        done
    ) &
    local ticker=$!
    "${@:2}" || status=$?
    kill $ticker 2>/dev/null || true
    wait $ticker 2>/dev/null || true
    return $status
}
