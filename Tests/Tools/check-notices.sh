#!/usr/bin/env bash
# Checks that the packages' file NOTICES has the texts whose authors require them.
set -euo pipefail

notices=$(assets/scripts/notices.sh)
for text in 'Apache License' 'The SwiftNIO Project' 'Fedor Indutny' 'Runtime Library Exception' \
    'Apple Computer' 'Thomas E. Dickey' 'Mark Adler' 'Frank Denis'; do
    grep -qF "$text" <<<"$notices" || { echo "FAILED: NOTICES lacks '$text'"; exit 1; }
done
echo "ok: NOTICES is complete"
