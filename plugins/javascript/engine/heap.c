/* A bump allocator with a free list per size class. Its behavior and its fuel use depend only on the allocations since
 * the snapshot, and never on how far earlier items have grown the memory. */
#include "heap.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

enum {
	PAGE = 65536,
	HEADER = 8,          /* precedes each block, and holds its size class */
	MAX_BLOCK = 1 << 30, /* more than any memory limit; keeps sizes from overflowing */
	CLASSES = 4 * 25,    /* four per power of two, from 40 bytes to MAX_BLOCK */
};

typedef struct {
	uintptr_t top;    /* the end of the last block */
	uint32_t pages;   /* that are known to exist */
	uint32_t reserve; /* bytes held back until an allocation fails, so that the error can be reported */
	void *free[CLASSES];
} Heap;

static Heap heap, saved;
static uintptr_t base, copy; /* the snapshot covers base to copy, and is stored at copy */

void heap_init(void *at) {
	base = ((uintptr_t)at + HEADER - 1) & -HEADER;
	heap = (Heap){.top = base, .pages = base / PAGE + 1, .reserve = PAGE};
}

/* add_page makes one more page available. Growing by a page and clearing a page cost the same fuel, so it always does
 * exactly one of the two, without a branch. */
static bool add_page(void) {
	volatile uint32_t missing = heap.pages >= __builtin_wasm_memory_size(0);
	if (__builtin_wasm_memory_grow(0, missing) == SIZE_MAX) return false;
	memset((void *)(heap.pages * PAGE), 0, (1 - missing) * PAGE);
	heap.pages++;
	return true;
}

/* move_top sets the end of the heap, unless that exceeds the memory limit. */
static bool move_top(uintptr_t top) {
	while (top + heap.reserve > heap.pages * PAGE) {
		if (!add_page()) {
			heap.reserve = 0;
			return false;
		}
	}
	heap.top = top;
	return true;
}

bool heap_snapshot(void) {
	copy = heap.top;
	if (!move_top(copy + (copy - base))) return false;
	memcpy((void *)copy, (void *)base, copy - base);
	saved = heap;
	return true;
}

void heap_restore(void) {
	memcpy((void *)base, (void *)copy, copy - base);
	heap = saved;
}

static size_t class_size(uint32_t class) { return (size_t)(5 + class % 4) << (class / 4 + 3); }

/* class_of returns the smallest class that holds size bytes, or CLASSES if there is none. */
static uint32_t class_of(size_t size) {
	if (size > MAX_BLOCK) return CLASSES;
	if (size <= class_size(0)) return 0;
	uint32_t shift = 29 - __builtin_clz(size - 1);
	return 4 * (shift - 3) + ((size - 1) >> shift) - 4;
}

static uint32_t *header(void *block) { return (uint32_t *)((uintptr_t)block - HEADER); }

size_t malloc_usable_size(void *block) { return block ? class_size(*header(block)) : 0; }

void *malloc(size_t size) {
	uint32_t class = class_of(size);
	if (class == CLASSES) return NULL;
	void *block = heap.free[class];
	if (block) {
		heap.free[class] = *(void **)block;
		return block;
	}
	block = (void *)(heap.top + HEADER);
	if (!move_top((uintptr_t)block + class_size(class))) return NULL;
	*header(block) = class;
	return block;
}

void free(void *block) {
	if (!block) return;
	*(void **)block = heap.free[*header(block)];
	heap.free[*header(block)] = block;
}

void *calloc(size_t count, size_t size) {
	size_t total;
	void *block = __builtin_mul_overflow(count, size, &total) ? NULL : malloc(total);
	return block ? memset(block, 0, total) : NULL;
}

void *realloc(void *block, size_t size) {
	if (!block) return malloc(size);
	size_t old = malloc_usable_size(block);
	uint32_t class = class_of(size);
	if (size <= old) return block;
	if (class == CLASSES) return NULL;
	if ((uintptr_t)block + old == heap.top) { /* the last block grows in place */
		if (!move_top((uintptr_t)block + class_size(class))) return NULL;
		*header(block) = class;
		return block;
	}
	void *moved = malloc(size);
	if (moved) {
		memcpy(moved, block, old);
		free(block);
	}
	return moved;
}
