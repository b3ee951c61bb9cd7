/* The engine's heap. It implements malloc and its relatives, and can return to a snapshot. */
#include <stdbool.h>

/* heap_init starts an empty heap at base, which may be below the current end of the memory. */
void heap_init(void *base);

/* heap_snapshot saves the heap's contents and bookkeeping. It fails if there is not enough memory for the copy. */
bool heap_snapshot(void);

/* heap_restore returns to the snapshot. Everything allocated since then is released. */
void heap_restore(void);
