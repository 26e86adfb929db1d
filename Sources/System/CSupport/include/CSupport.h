// The few lines of C that the program needs, by concern.
#include "AccessList.h"
#include "Allocator.h"
#include "Checksum.h"
#include "Curl.h"
#include "Memory.h"
#include "Route.h"
#include "Sodium.h"
#include "Width.h"
