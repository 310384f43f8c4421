// What a burst of work left free goes back to the system: tcmalloc would keep most of it.
#pragma once

namespace vigie {

/// Some megabytes at most, since whoever allocates meanwhile may have to wait. Does nothing in a
/// build with sanitizers, which bring their own allocator.
void give_back_free_memory();

}  // namespace vigie
