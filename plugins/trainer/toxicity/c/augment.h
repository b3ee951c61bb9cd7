/* augment.h: the random number generator, and the data augmentation that varies a text each time it is used. */
#ifndef AUGMENT_H
#define AUGMENT_H

#include "corpus.h"

enum { WINDOW = 160 }; /* the most words in one training step */
enum { SHORT = 8 };    /* a text with fewer words gets no word dropout */
enum { GROUPS = 512 };

static const float word_dropout = 0.05f, typo_rate = 0.05f; /* per word */
static const float crop_rate = 0.25f, mention_rate = 0.07f, pad_rate = 0.3f, swap_rate = 0.3f; /* per text */

/* Texts that name a group of people in the plural, such as "Muslims" or "deaf people". */
static uint32_t groups[GROUPS], group_count;

static uint64_t seed = 0x2545f4914f6cdd1d;

static uint32_t random_bits(void) {
	seed ^= seed << 13;
	seed ^= seed >> 7;
	seed ^= seed << 17;
	return (uint32_t)(seed >> 32);
}

static inline float uniform(void) { return (float)(random_bits() >> 8) / 16777216.0f; }

/* mistype returns the entry of a word with a typo or a masked letter. */
static uint32_t mistype(uint32_t id) {
	word w = entries[id].w;
	if (w.n < 4) return id;
	if (entries[id].slip && random_bits() % 4) return entries[id].slip;
	uint32_t i = 1 + random_bits() % (w.n - 2), c = w.c[i];
	switch (random_bits() % 4) {
	case 0:
		w.c[i] = w.c[i + 1];
		w.c[i + 1] = c;
		break;
	case 1:
		for (w.n--; i < w.n; i++) w.c[i] = w.c[i + 1];
		break;
	case 2:
		if (w.n == WORD) return id;
		for (uint32_t k = w.n++; k > i; k--) w.c[k] = w.c[k - 1];
		break;
	default:
		w.c[i] = '*' | LETTER;
	}
	uint32_t slip = entry_of(&w);
	return slip ? entries[id].slip = slip : id;
}

/* The words of one training step. */
typedef struct { uint32_t ids[WINDOW], n; } sample;

static const text *random_group(void) { return &texts[groups[random_bits() % group_count]]; }

static void append_all(sample *s, const text *t, uint32_t negated) {
	for (uint32_t i = 0; i < t->n && s->n < WINDOW; i++) s->ids[s->n++] = words[t->start + i] | negated;
}

/* append adds up to count words of a text, with dropout and typos. It may replace every group's name by that of another
 * group, so that the model treats groups alike however rare they are in the data. */
static void append(sample *s, const text *t, uint32_t from, uint32_t count) {
	const text *group = group_count && uniform() < swap_rate ? random_group() : 0;
	for (uint32_t i = from; i < t->n && i < from + count && s->n < WINDOW; i++) {
		uint32_t id = words[t->start + i] % ENTRIES, negated = words[t->start + i] & NEGATED_BIT;
		if (group && entries[id].group) append_all(s, group, negated);
		else if (t->n < SHORT || uniform() >= word_dropout)
			s->ids[s->n++] = (uniform() < typo_rate ? mistype(id) : id) | negated;
	}
}

static inline int harmless(const text *t) { return t->label[TOXICITY] == 0; }

/* window returns where to start in a text: a long one contributes its beginning or its end. */
static uint32_t window(const text *t) { return t->n > WINDOW && random_bits() % 2 ? t->n - WINDOW : 0; }

/* augment samples a text. A harmless text may be cropped or get the name of a group, and any other text may be padded
 * with a harmless one. The model then cannot rely on the length, or on the mere mention of a group. */
static void augment(sample *s, const text *t) {
	if (!harmless(t)) {
		const text *other = &texts[random_bits() % text_count];
		int padded = harmless(other) && uniform() < pad_rate, before = random_bits() % 2;
		if (padded && before) append(s, other, 0, WINDOW / 2);
		append(s, t, window(t), WINDOW);
		if (padded && !before) append(s, other, 0, WINDOW);
		return;
	}
	uint32_t from = window(t), count = WINDOW;
	if (t->n > 0 && uniform() < crop_rate) from = random_bits() % t->n, count = 1 + random_bits() % 6;
	if (t->n > 0 && group_count && uniform() < mention_rate) {
		uint32_t head = random_bits() % (t->n - from < count ? t->n - from : count);
		append(s, t, from, head);
		append_all(s, random_group(), words[t->start + from + head] & NEGATED_BIT);
		from += head + 1, count -= head + 1;
	}
	append(s, t, from, count);
}

#endif
