/* rescore.h: scores a text again without some of its words.
 *
 * An exemption removes only the words that it is about, and all passages are scored again. A text that is too long for
 * that keeps its scores, so using up the fuel gains an author nothing.
 */
#ifndef RESCORE_H
#define RESCORE_H

#include "grammar.h"
#include "neutral_words.h"
#include "score.h"
#include "short_text.h"

/* blank replaces a word with spaces. Its term stays, and so do the positions of all other words. */
static void blank(const term *t) {
	if (t->hash <= QUOTE || characters[t->begin] == ' ') return;

	word w;
	allowance -= 500;
	uint32_t end = read_word(&(letters){characters, character_count}, t->begin, &w);
	for (uint32_t i = t->begin; i < end && i < t[1].begin; i++) characters[i] = ' ';
}

static inline int32_t rescore_fuel(void) { return 10000 + 350 * (int32_t)character_count; }

static inline int can_rescore(void) { return allowance > rescore_fuel(); }

/* rescore finds the worst passage for each label. The scores are 0 if no word is left. */
static void rescore(uint32_t expected, finding worst[LABELS]) {
	cursor c = {.expected = expected, .prior = LOCALE_PRIOR, .length = passage_length()};
	int32_t penalty = length_penalty();
	allowance -= rescore_fuel();
	for (int o = 0; o < LABELS; o++) worst[o] = (finding){.start = c};

	while (c.at < character_count) {
		cursor start = c;
		uint32_t n = read_passage(&c);
		if (!n) continue;

		uint32_t language = c.expected < SUPPORTED ? c.expected : ENGLISH;
		int32_t logits[LABELS];
		classify(tokens, n, language, logits);
		rescore_if_neutral(n, language, logits);
		for (int o = 0; o < LABELS; o++) {
			uint32_t score = score_of(o, logits[o] - penalty);
			if (score > worst[o].score)
				worst[o] = (finding){.start = start, .logit = logits[o], .language = language, .score = score};
		}
	}

	discount_collisions(worst);
}

static int passage_reaches(const passage *p, int32_t penalty, int32_t score) {
	allowance -= 400;
	for (int o = 0; o < LABELS; o++) if ((int32_t)score_of(o, p->logits[o] - penalty) >= score) return 1;
	return 0;
}

/* rescore_passage keeps the passage's logits if the remaining words are in a language that the model cannot score. */
static void rescore_passage(passage *p) {
	cursor c = p->start;
	uint32_t n = read_passage(&c);
	allowance -= 10000 + 400 * (int32_t)(c.at - p->start.at);
	if (c.expected >= SUPPORTED) return;

	classify(tokens, n, p->language, p->logits);
	rescore_if_neutral(n, p->language, p->logits);
}

#endif
