#pragma once

// The system's zlib, for zip archives and gzip.
#include <zlib.h>
