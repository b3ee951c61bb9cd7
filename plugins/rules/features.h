/* features.h: the hashed features of a text, for linear models. The includer defines the type features first, and the
 * function count_feature.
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

/* count_feature takes feature i. fresh is 1 at its first occurrence, and 0 afterward. */
static inline void count_feature(features *f, uint32_t i, uint32_t fresh);

static inline void add_feature(features *f, uint64_t key) {
	uint32_t i = (uint32_t)(key * 0x9e3779b97f4a7c15 >> (64 - FEATURE_BITS));
	uint32_t fresh = ~counted[i / 32] >> i % 32 & 1;
	counted[i / 32] |= 1u << i % 32;
	count_feature(f, i, fresh);
}

/* add_features counts the features of a text. Bytes that repeat more than twice in a row are skipped. */
static features add_features(features f, tk_bytes text) {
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
			add_feature(&f, recent << 40 >> 40);
			add_feature(&f, (recent << 32 >> 32) + 1);
			add_feature(&f, (recent << 24 >> 24) + 2);
		} else if ((recent & 0xe0c0) == 0xc080) { /* the end of a character of two bytes */
			add_feature(&f, recent << 16 >> 16);
			add_feature(&f, recent + 1);
		} else if ((recent & 0xf0c0c0) == 0xe08080) { /* of three bytes, as in Chinese */
			add_feature(&f, recent << 40 >> 40);
			add_feature(&f, recent << 16 >> 16);
		} else if ((recent & 0xf8c0c0c0) == 0xf0808080) { /* of four bytes: an emoji */
			add_feature(&f, recent << 32 >> 32);
		}
		if (c != ' ') {
			word = (word + c) * 0x100000001b3;
			continue;
		}
		add_feature(&f, word);
		add_feature(&f, previous * 31 + word + 1);
		previous = word, word = 0;
	}
	return f;
}

#endif
