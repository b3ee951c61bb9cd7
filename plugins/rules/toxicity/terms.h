/* terms.h: the text as a list of words and punctuation marks, which score.h records for the phrase matcher. */
#ifndef TERMS_H
#define TERMS_H

#include "words.h"

/* These values stand in for the hashes of punctuation. Of several marks between two words, the highest counts. A single
 * line break may end a sentence or merely wrap it, so patterns match it both as a STOP and as a space. */
enum { COMMA = 1, LINE, STOP, QUOTE };

enum { TERMS = 8000 }; /* the most that are recorded; 20,000 characters of prose have about 4,500 */
enum { REACH = 33 };   /* the most terms that a pattern reads on either side of its anchor */

typedef struct { uint32_t hash, begin; } term;

/* The list begins and ends with a STOP. The margins spare the matcher its bounds checks. */
static term term_buffer[REACH + TERMS + 3 + REACH], *const terms = term_buffer + REACH, *terms_end;

static inline int ends_sentence(const term *t) { return t->hash - LINE <= QUOTE - LINE; }

/* mark_between returns the punctuation mark in the characters between two words, or 0. QUOTE opens a quotation. */
static inline uint32_t mark_between(const uint32_t *from, const uint32_t *to) {
	static const uint8_t marks[64] = {
		[','] = COMMA, [':'] = COMMA, ['('] = COMMA, [')'] = COMMA,
		['.'] = STOP, ['!'] = STOP, ['?'] = STOP, [';'] = STOP, ['\n'] = LINE, ['>'] = QUOTE,
	};
	if (from < to && (to[-1] == '"' || to[-1] - 0x201c < 3)) return QUOTE;
	uint32_t mark = 0;
	for (; from < to; from++) {
		uint32_t m = *from < 64 ? marks[*from] : *from == 0x2026 ? STOP : *from - 0x2013 < 2 ? COMMA : 0;
		if (m == LINE && mark == LINE) mark = STOP; /* a blank line */
		else if (m > mark) mark = m;
	}
	return mark;
}

/* add_term appends a word and the punctuation before it, and returns the new end. from is the previous word's end. */
static inline term *add_term(term *end, const uint32_t *text, uint32_t from, term t) {
	if (t.begin - from != 1 || text[from] != ' ') {
		uint32_t mark = mark_between(text + from, text + t.begin);
		if (mark) *end++ = (term){mark, from};
	}
	*end = t;
	return end + 1;
}

static void begin_terms(void) {
	terms[0] = (term){STOP, 0};
	terms_end = terms + 1;
}

/* end_terms closes the list, and clears the margin of what an earlier text left there. */
static void end_terms(uint32_t characters) {
	*terms_end = (term){STOP, characters};
	__builtin_memset(terms_end + 1, 0, REACH * sizeof(term));
}

#endif
