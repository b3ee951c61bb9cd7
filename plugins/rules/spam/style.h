/* style.h: measures the length, capitals, repetition and mixed alphabets of prose. */
#ifndef STYLE_H
#define STYLE_H

#include "blocks.h"

enum { WORDS = 600 }; /* that are checked for repetition; bounds the fuel */
enum { MEASURED = 4 << 10 }; /* bytes; bounds the fuel too */
enum { WORDS_IN_ROW = 4 };

typedef struct {
	uint32_t solid, letters, upper; /* bytes other than spaces; ASCII letters; capitals among them */
	uint32_t switches;              /* between Latin and Cyrillic letters inside words */
	int has_words;
	int handles; /* an @name after the first block, where replies have theirs */
	int repeats; /* a word four times in a row, or a character eight times */
} style;

typedef struct { const uint8_t *p; uint32_t n, times, all; } words;

static inline VECTORS v128_t lower(v128_t v) {
	return wasm_v128_or(v, wasm_v128_and(among(v, 'A', 26), wasm_i8x16_splat(32)));
}

/* same reports whether n bytes at a and at b are the same word, whatever the case. */
static inline VECTORS int same(const uint8_t *a, const uint8_t *b, uint32_t n) {
	for (;; a += HALF, b += HALF, n -= HALF) {
		uint32_t differ = bits(wasm_i8x16_ne(lower(wasm_v128_load(a)), lower(wasm_v128_load(b))));
		if (n <= HALF) return (differ & ((1u << n) - 1)) == 0;
		if (differ) return 0;
	}
}

/* word_ends notes a word, and reports whether it has stood there so often that it is repetition. */
static inline VECTORS int word_ends(words *w, const uint8_t *p, const uint8_t *end) {
	uint32_t n = (uint32_t)(end - p);
	w->times = n == w->n && same(p, w->p, n) ? w->times + 1 : 1;
	w->p = p;
	w->n = n;
	w->all++;
	return w->times == WORDS_IN_ROW;
}

/* repeats_byte reports whether an ASCII character occurs eight times in a row. carry continues a run from the last block. */
static inline VECTORS int repeats_byte(const uint8_t *p, const marks *m, uint32_t *carry) {
	block v = load(p), next = load(p + 1);
	uint64_t same = bits(wasm_i8x16_eq(v.a, next.a)) | bits(wasm_i8x16_eq(v.b, next.b)) << HALF;
	same = (same & ~m->space & (m->dial | m->letter | ~m->name)) << 6 | *carry;
	*carry = (uint32_t)(same >> BLOCK) & 63;
	same &= same >> 1 & same >> 2;
	return (same & same >> 3 & same >> 4) != 0;
}

/* latin and cyrillic return where such letters begin. Ukrainians often type a Latin i for theirs, so it is left out. */
static inline VECTORS uint32_t latin(const uint8_t *p) {
	block v = {lower(wasm_v128_load(p)), lower(wasm_v128_load(p + HALF))};
	return from(v, 'a', 26) & ~is(v, 'i');
}

static inline VECTORS uint32_t cyrillic(const uint8_t *p) { return from(load(p), (char)0xd0, 2); }

/* is_disguised reports whether many words mix alphabets, as in a "frее" with Cyrillic vowels. Borrowed words with a
 * Russian ending are too rare for that. */
static inline int is_disguised(const style *s) { return s->switches >= 5 && s->switches * 24 >= s->solid; }

/* measure adds the style of a text to s. */
static VECTORS void measure(tk_bytes text, style *s) {
	if (text.n > MEASURED) text.n = MEASURED;
	const uint8_t *word = text.p;
	words w = {word, 0, 0, 0};
	uint32_t was_name = 0, carry = 0;
	for (const uint8_t *p = text.p; p <= text.p + text.n; p += BLOCK) { /* the last word ends after the text */
		marks m = see(p);
		uint32_t before_letter = m.letter >> 1 | (uint32_t)is_letter(p[BLOCK]) << (BLOCK - 1);
		if (s->solid) s->handles |= (m.at & (m.space << 1 | is_space(p[-1])) & before_letter) != 0;
		s->repeats = s->repeats || repeats_byte(p, &m, &carry);
		for (uint32_t ends = (m.name << 1 | was_name) & ~m.name; ends && !s->repeats && w.all < WORDS; ends &= ends - 1)
			s->repeats = word_ends(&w, behind(~m.name & ((ends & -ends) - 1), p, word), p + __builtin_ctz(ends));
		uint32_t foreign = cyrillic(p);
		if (foreign) s->switches += (uint32_t)(__builtin_popcount(foreign & latin(p - 1)) + __builtin_popcount(foreign & latin(p + 2)));
		s->has_words |= m.name != 0;
		s->solid += BLOCK - (uint32_t)__builtin_popcount(m.space);
		s->letters += (uint32_t)__builtin_popcount(m.letter);
		s->upper += (uint32_t)__builtin_popcount(from(load(p), 'A', 26));
		word = behind(~m.name, p, word), was_name = m.name >> (BLOCK - 1);
	}
}

#endif
