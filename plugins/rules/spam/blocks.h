/* blocks.h: classifies text in blocks of 32 bytes. Each class is a mask with one bit per byte.
 *
 * Buffers have BLOCK zero bytes before their text and 3 * BLOCK after it. A zero counts as a space.
 */
#ifndef BLOCKS_H
#define BLOCKS_H

#include <wasm_simd128.h>

#include "ticketing.h"

#define VECTORS __attribute__((target("simd128")))

enum { HALF = 16, BLOCK = 32 };

static inline int is_letter(uint8_t c) { return (uint8_t)((c | 32) - 'a') < 26; }
static inline int is_digit(uint8_t c) { return (uint8_t)(c - '0') < 10; }
static inline int is_space(uint8_t c) { return c <= ' '; }

typedef struct { v128_t a, b; } block;

static inline VECTORS block load(const uint8_t *p) { return (block){wasm_v128_load(p), wasm_v128_load(p + HALF)}; }
static inline VECTORS uint32_t bits(v128_t v) { return (uint32_t)wasm_i8x16_bitmask(v); }

/* is tells which bytes are c, and from which are among the n from c on. */
static inline VECTORS uint32_t is(block v, char c) {
	v128_t all = wasm_i8x16_splat(c);
	return bits(wasm_i8x16_eq(v.a, all)) | bits(wasm_i8x16_eq(v.b, all)) << HALF;
}

static inline VECTORS v128_t among(v128_t v, char c, char n) {
	return wasm_u8x16_lt(wasm_i8x16_sub(v, wasm_i8x16_splat(c)), wasm_i8x16_splat(n));
}

static inline VECTORS uint32_t from(block v, char c, char n) { return bits(among(v.a, c, n)) | bits(among(v.b, c, n)) << HALF; }

static inline VECTORS v128_t spaces(v128_t v) { return wasm_u8x16_lt(v, wasm_i8x16_splat(' ' + 1)); }

/* behind returns the place behind the last bit of a mask of what is at p, or otherwise if there is none. */
static inline const uint8_t *behind(uint64_t mask, const uint8_t *p, const uint8_t *otherwise) {
	return mask ? p + 64 - __builtin_clzll(mask) : otherwise;
}

/* What the bytes of a block are. Names are what domains and words are made of, beside dots. */
typedef struct { uint32_t space, name, letter, digit, dial, dot, at; } marks;

static inline VECTORS marks see(const uint8_t *p) {
	block v = load(p);
	marks m = {.dot = is(v, '.'), .at = is(v, '@'), .digit = from(v, '0', 10)};
	uint32_t dash = is(v, '-');
	m.space = bits(spaces(v.a)) | bits(spaces(v.b)) << HALF;
	m.dial = m.digit | m.space | dash | from(v, '(', 2);
	m.letter = from((block){wasm_v128_or(v.a, wasm_i8x16_splat(32)), wasm_v128_or(v.b, wasm_i8x16_splat(32))}, 'a', 26);
	m.name = m.letter | m.digit | dash | bits(v.a) | bits(v.b) << HALF;
	return m;
}

#endif
