/* features.h: the hashed features of a text, for linear models.
 *
 * The features are words, pairs of words, and runs of three to five bytes, or of up to eight outside ASCII. Each
 * counts once, so that repetition does not multiply a small weight. plugins/trainer/spam has the same features;
 * FuzzScoresMatchTheRule keeps the two in step.
 */
#ifndef FEATURES_H
#define FEATURES_H

#include "ticketing.h"

enum { FEATURE_BITS = 17 };
enum { MODEL_INPUT = 1024 }; /* bytes that are read of the title and of the text; bounds the fuel */
enum { BYTE_FEATURES = 5 };  /* the most features that a byte, or the end of a text, adds */

/* folded maps a byte to lowercase, a digit to 0, a separator to a space, and an apostrophe to 0, which is skipped. */
static uint8_t folded[256];

static void init_model(void) {
	for (uint32_t c = 0; c < 256; c++) {
		if ((c | 32) - 'a' < 26) folded[c] = (uint8_t)(c | 32);
		else if (c - '0' < 10) folded[c] = '0';
		else if (c >= 0x80 || c == '$') folded[c] = (uint8_t)c;
		else if (c != '\'') folded[c] = ' ';
	}
}

static uint32_t counted[(1 << FEATURE_BITS) / 32]; /* one bit per feature of the current item */

/* add_feature appends a feature to a list, unless it is already counted. It writes to the list's end in any case. */
static inline void add_feature(uint32_t **end, uint64_t key) {
	uint32_t i = (uint32_t)(key * 0x9e3779b97f4a7c15 >> (64 - FEATURE_BITS));
	**end = i;
	*end += ~counted[i / 32] >> i % 32 & 1;
	counted[i / 32] |= 1u << i % 32;
}

/* add_features appends the new features of a text to a list, and returns the list's end. Bytes that repeat more than
 * twice in a row are skipped. */
static uint32_t *add_features(uint32_t *end, tk_bytes text) {
	uint32_t n = text.n < MODEL_INPUT ? text.n : MODEL_INPUT;
	uint64_t recent = ' ', word = 0, previous = 0; /* recent: the last eight bytes; the others are hashes */
	for (uint32_t i = 0; i <= n; i++) {
		uint32_t c = i < n ? folded[text.p[i]] : ' ';
		if (c == 0 || (c == (recent & 0xff) && (c == ' ' || c == (recent >> 8 & 0xff)))) continue;
		if ((recent & 0xff) == 0xd0 && c - 0x90 < 0x20) { /* a Cyrillic capital; the word's hash has its first byte */
			if (c >= 0xa0) recent++, word += 0x100000001b3;
			c += c < 0xa0 ? 0x20 : -0x20;
		}
		recent = recent << 8 | c;
		if (c < 0x80) {
			add_feature(&end, recent << 40 >> 40);
			add_feature(&end, (recent << 32 >> 32) + 1);
			add_feature(&end, (recent << 24 >> 24) + 2);
		} else if ((recent & 0xe0c0) == 0xc080) { /* the end of a character of two bytes */
			add_feature(&end, recent << 16 >> 16);
			add_feature(&end, recent + 1);
		} else if ((recent & 0xf0c0c0) == 0xe08080) { /* of three bytes, as in Chinese */
			add_feature(&end, recent << 40 >> 40);
			add_feature(&end, recent << 16 >> 16);
		} else if ((recent & 0xf8c0c0c0) == 0xf0808080) { /* of four bytes: an emoji */
			add_feature(&end, recent << 32 >> 32);
		}
		if (c != ' ') {
			word = (word + c) * 0x100000001b3;
			continue;
		}
		add_feature(&end, word);
		add_feature(&end, previous * 31 + word + 1);
		previous = word, word = 0;
	}
	return end;
}

#endif
