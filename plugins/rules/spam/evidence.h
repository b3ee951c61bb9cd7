/* evidence.h: whether a text has independent phrases, which a rejection can be made to require.
 *
 * The word sets overlap ("check out my", "check out", "my channel", "channel") and also match inside links, so one phrase
 * and one link can collect any number of points. Two phrases are independent if punctuation or a link separates them.
 */
#ifndef EVIDENCE_H
#define EVIDENCE_H

#include "blocks.h"

enum { REACH = 256 }; /* bytes that are read from a phrase on, in each direction; bounds the fuel */

/* in_link reports whether the byte at an offset may be part of a link or an address. In doubt it is. */
static int in_link(tk_bytes text, uint32_t at) {
	uint32_t from = at;
	while (from > 0 && at - from < REACH && !is_space(text.p[from - 1])) from--;
	for (uint32_t i = from; i < text.n && !is_space(text.p[i]); i++) {
		uint8_t c = text.p[i];
		int domain = c == '.' && i + 1 < text.n && is_letter(text.p[i + 1]);
		if (c == '/' || domain || c == 0xef /* a full-width form */ || i - from == REACH) return 1;
	}
	return 0;
}

static inline int separates(uint8_t c) { return c == '.' || c == ',' || c == '!' || c == '?' || c == ';' || c == '/'; }

/* independent reports whether two of the n phrases that start at the given offsets are independent. */
static int independent(tk_bytes text, const uint32_t *starts, uint32_t n) {
	uint32_t first = text.n, last = 0;
	for (uint32_t i = 0; i < n; i++) {
		if (starts[i] >= text.n || in_link(text, starts[i])) continue;
		if (starts[i] < first) first = starts[i];
		if (starts[i] > last) last = starts[i];
	}
	for (uint32_t i = first; i < last && i - first < REACH; i++) if (separates(text.p[i])) return 1;
	return 0;
}

#endif
