/* reasons.h: finds the words that decided a verdict, by scoring each word of the worst passage on its own. */
#ifndef REASONS_H
#define REASONS_H

#include "lexicon.h"
#include "score.h"

enum { REASONS = 8 };      /* the most words that are quoted */
enum { OFFENSIVE = 7000 }; /* a word with this score always counts */

/* English function words. They explain nothing to a reader, whatever they score. */
static const char small_words[] = "again all and are can for from get going have her him his just not off our out she "
	"that the their them they this was who will with you your youre ";

static uint32_t small_hashes[32], small_count;

/* list_small_words hashes them, before any text is read. */
static void list_small_words(void) {
	for (const char *list = small_words; *list;) small_hashes[small_count++] = hash_listed(&list);
}

typedef enum { SCORE_NEUTRAL, SKIP_NEUTRAL } neutral_mode;

/* score_word returns the higher of a word's scores for a label and for toxicity, or 0 for a function word. */
static uint32_t score_word(uint32_t begin, int label, uint32_t language, neutral_mode mode) {
	word w;
	token t;
	t.negated = 0;
	int32_t logits[LABELS];
	read_word(&(letters){characters, character_count}, begin, &w);
	if (w.n < 3 && w.c[0] <= (LETTER | 'z')) return 0;
	uint32_t hash = embed(&w, 0, t.embedding);
	for (uint32_t i = 0; i < small_count; i++) if (hash == small_hashes[i]) return 0;
	if (mode == SKIP_NEUTRAL && is_listed(word_list.neutral, &(term){hash, begin})) return 0;
	classify(&t, 1, language, logits);
	uint32_t own = score_of(label, logits[label]), general = score_of(TOXICITY, logits[TOXICITY]);
	return own > general ? own : general;
}

/* find_reasons writes where the deciding words begin, in the order of the text, and returns their number. These are the
 * offensive words or, if there are none, the words that come close to the highest score. */
static uint32_t find_reasons(const finding *f, int label, uint32_t out[REASONS]) {
	static uint32_t scores[WHOLE + 1];
	if (f->anchor) return out[0] = f->anchor->begin, 1;
	cursor c = f->start;
	uint32_t n = read_passage(&c), best = 1, count = 0;
	for (uint32_t i = 0; i < n; i++) {
		scores[i] = score_word(tokens[i].begin, label, f->language, SKIP_NEUTRAL);
		if (scores[i] > best) best = scores[i];
	}
	uint32_t least = best >= OFFENSIVE ? OFFENSIVE : best - best / 5;
	for (uint32_t i = 0; i < n && count < REASONS; i++) if (scores[i] >= least) out[count++] = tokens[i].begin;
	return count;
}

#endif
