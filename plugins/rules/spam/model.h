/* model.h: logistic regression on hashed features, which estimates how likely a text is to be spam.
 *
 * The features are words, pairs of words, and runs of three to five bytes, or of up to eight outside ASCII. Each
 * counts once, so that repetition does not multiply a small weight. plugins/trainer/spam has the same features and
 * writes the weights to model.bin; FuzzScoresMatchTheRule keeps the two in step.
 */
#ifndef MODEL_H
#define MODEL_H

#include "document.h"

enum { FEATURE_BITS = 17, WEIGHT_ONE = 32 };
enum { MODEL_INPUT = 1024 }; /* bytes that are read of the title and of the text; bounds the fuel */
enum { SCORED_LINKS = 8 };

typedef struct {
	char magic[16]; /* lets the trainer find the model in the module */
	int32_t bias;   /* in 1 / WEIGHT_ONE, like the weights */
	int8_t weights[1 << FEATURE_BITS];
} linear_model;

/* The spam model, and the one that tells scams from legitimate offers. The trainer replaces the first that it finds. */
enum { SPAM_MODEL, SCAM_MODEL };
extern const linear_model model[2];

__asm__(".section .rodata.model,\"\",@\n.p2align 4\n.globl model\n.type model,@object\nmodel:\n"
	".incbin \"spam/model.bin\"\n.incbin \"spam/scam_model.bin\"\n.size model, . - model\n");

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

typedef struct { const linear_model *model; int32_t sum; uint32_t count; } features;

static uint32_t counted[(1 << FEATURE_BITS) / 32]; /* one bit per feature of the current item */

static inline void add_feature(features *f, uint64_t key) {
	uint32_t i = (uint32_t)(key * 0x9e3779b97f4a7c15 >> (64 - FEATURE_BITS));
	uint32_t fresh = ~counted[i / 32] >> i % 32 & 1;
	counted[i / 32] |= 1u << i % 32;
	f->sum += f->model->weights[i] * (int32_t)fresh;
	f->count += fresh;
}

/* add_features adds the weights of the features of a text. Bytes that repeat more than twice in a row are skipped. */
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

/* probability_of returns 0 to 10000. WebAssembly floating point is exact, so every node computes the same. */
static int32_t probability_of(features f) {
	if (f.count == 0) return 0;
	double logit = (f.model->bias + f.sum / __builtin_sqrt(__builtin_sqrt(f.count))) / WEIGHT_ONE;
	double odds = 1 + (logit < -16 ? -16 : logit > 16 ? 16 : logit) / 256;
	for (int i = 0; i < 8; i++) odds *= odds; /* approximates exp(logit) */
	return (int32_t)(10000 * (odds / (1 + odds)));
}

static inline int32_t higher(int32_t a, int32_t b) { return a > b ? a : b; }

/* add_code adds the features of the first MODEL_INPUT bytes of a document's code. */
static features add_code(features f, const document *d) {
	uint32_t left = MODEL_INPUT;
	for (const span *s = d->code; s < d->code + d->code_count && left; s++) {
		uint32_t n = (uint32_t)(s->end - s->start) < left ? (uint32_t)(s->end - s->start) : left;
		f = add_features(f, (tk_bytes){s->start, n});
		left -= n;
	}
	return f;
}

/* highest_probability returns the highest probability of the prose alone, with one link's host, or with the code. Links and
 * code can therefore add evidence, but cannot dilute it. */
static int32_t highest_probability(int which, const document *title, const document *text, const tk_bytes *hosts,
                                   uint32_t count) {
	static uint32_t in_prose[sizeof counted / sizeof *counted];
	__builtin_memset(counted, 0, sizeof counted);
	features prose = add_features(add_features((features){&model[which], 0, 0}, title->prose), text->prose);
	int32_t highest = probability_of(prose);
	if (count) __builtin_memcpy(in_prose, counted, sizeof counted);
	for (uint32_t i = 0; i < count && i < SCORED_LINKS; i++) {
		highest = higher(highest, probability_of(add_features(prose, hosts[i])));
		__builtin_memcpy(counted, in_prose, sizeof counted);
	}
	if (!title->code_count && !text->code_count) return highest;
	return higher(highest, probability_of(add_code(add_code(prose, title), text)));
}

#endif
