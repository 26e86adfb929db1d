#pragma once

// The system's zlib, which unpacks zip archives.
#include <zlib.h>
