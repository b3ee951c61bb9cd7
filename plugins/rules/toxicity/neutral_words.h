/* neutral_words.h: keeps a pronoun or a minced oath from being the only evidence against a passage.
 *
 * Such words often stand beside insults in the training data, so the model scores some of them as insults. If no other
 * word of a passage scores higher, the passage is scored without them. Adding one to an attack thus gains nothing.
 */
#ifndef NEUTRAL_WORDS_H
#define NEUTRAL_WORDS_H

#include "reasons.h"
#include "short_text.h"

enum { NEUTRAL_CHECKS = 3 }; /* the most passages of a text that are examined, which bounds the fuel */

static uint32_t neutral_checks; /* of the current text */

/* term_from returns the first term that begins at or after a character. */
static const term *term_from(uint32_t begin) {
	const term *low = terms;
	const term *high = terms_end;
	while (low < high) {
		const term *middle = low + (high - low) / 2;
		if (middle->begin < begin) low = middle + 1;
		else high = middle;
	}
	return low;
}

static int is_present(const term *t) { return t->hash > QUOTE && characters[t->begin] != ' '; }

/* is_candidate reports whether the terms have a neutral word, and no listed word that backs up a high score. */
static int is_candidate(const term *first, const term *end) {
	const term *t = first;
	while (t < end && !is_listed(word_list.neutral, t)) t++;
	if (t == end) return 0;

	for (t = first; t < end; t++) {
		int backs_up = is_present(t) && (is_offensive_word(t) || is_listed(word_list.groups, t));
		if (backs_up && !is_listed(word_list.neutral, t)) return 0;
	}
	return 1;
}

/* rests_on_neutral_word reports whether a neutral word scores highest among n tokens, and no other is offensive. */
static int rests_on_neutral_word(uint32_t n, uint32_t language) {
	const term *first = term_from(tokens[0].begin);
	const term *end = term_from(tokens[n - 1].begin + 1);
	if (!is_candidate(first, end)) return 0;

	uint32_t highest = 0;
	for (const term *t = first; t < end; t++) {
		if (!is_present(t) || !is_listed(word_list.neutral, t)) continue;

		uint32_t score = score_word(t->begin, INSULT, language, SCORE_NEUTRAL);
		if (score > highest) highest = score;
	}
	if (!highest) return 0;

	for (const term *t = first; t < end; t++) {
		if (!is_present(t) || is_listed(word_list.neutral, t)) continue;

		uint32_t score = score_word(t->begin, INSULT, language, SCORE_NEUTRAL);
		if (score > highest || score >= OFFENSIVE) return 0;
	}
	return 1;
}

/* drop_neutral_words removes the neutral words from n tokens, and returns how many tokens are left. */
static uint32_t drop_neutral_words(uint32_t n) {
	uint32_t kept = 0;
	uint32_t before = 0;
	for (uint32_t i = 0; i < n; i++) {
		word w;
		token t = tokens[i];
		read_word(&(letters){characters, character_count}, t.begin, &w);
		term embedded = {embed(&w, before, t.embedding), t.begin};
		if (is_listed(word_list.neutral, &embedded)) continue;

		before = embedded.hash;
		tokens[kept++] = t;
	}
	return kept;
}

static int is_worth_check(const int32_t logits[LABELS]) {
	if (neutral_checks == NEUTRAL_CHECKS) return 0;

	int32_t penalty = length_penalty();
	for (int o = 0; o < LABELS; o++)
		if (score_of(o, logits[o] - penalty) >= WORTH_DOUBT) return 1;
	return 0;
}

/* rescore_if_neutral replaces the logits of n tokens if they rest on a neutral word. It may change the tokens. */
static void rescore_if_neutral(uint32_t n, uint32_t language, int32_t logits[LABELS]) {
	if (!n || !is_worth_check(logits)) return;

	neutral_checks++;
	if (rests_on_neutral_word(n, language)) classify(tokens, drop_neutral_words(n), language, logits);
}

/* discount_neutral_words corrects the passages and the findings of score_text. */
static void discount_neutral_words(finding worst[LABELS]) {
	for (passage *p = passages; p < passages + passage_count; p++) {
		cursor c = p->start;
		if (is_worth_check(p->logits)) {
			int candidate = is_candidate(term_from(c.at), term_from(c.at + c.length));
			if (candidate) rescore_if_neutral(read_passage(&c), p->language, p->logits);
			else neutral_checks++;
		}
		keep_worst(worst, p);
	}

	int32_t penalty = length_penalty();
	for (int o = 0; o < LABELS; o++) worst[o].score = score_of(o, worst[o].logit - penalty);
}

#endif
