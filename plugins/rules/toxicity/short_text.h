/* short_text.h: keeps hash collisions from deciding the scores of a very short text.
 *
 * Many features share each row of the model, so a harmless word or pair can get the row of an insult. A short text has
 * no other words to outweigh that row, and a word that is in both the title and the text counts twice. A word that the
 * model has really learned is spread over many rows. The text is therefore scored without repeated words, and without
 * the row that contributes most.
 */
#ifndef SHORT_TEXT_H
#define SHORT_TEXT_H

#include "lexicon.h"
#include "score.h"

enum { FEW_WORDS = 6 };      /* the most distinct words of a very short text */
enum { FEW_TERMS = 16 };     /* the most terms, which include repetitions and punctuation */
enum { WORTH_DOUBT = 7000 }; /* lower scores are left alone */

/* The distinct words of a text. Their embeddings are in tokens. */
typedef struct {
	word words[FEW_WORDS];
	uint32_t hashes[1 + FEW_WORDS]; /* 0, and then that of each word */
	uint32_t n;
} short_text;

/* has_offensive_word reports whether the text has a listed word that backs up a high score. */
static int has_offensive_word(void) {
	for (const term *t = terms; t < terms_end; t++) {
		if (characters[t->begin] == ' ') continue; /* swearing.h has blanked the word */
		if (is_offensive_word(t)) return 1;
	}
	return 0;
}

/* may_judge_people reports whether the text could attack someone in harmless words. The row of a single pair of words
 * can then be real evidence. */
static int may_judge_people(void) {
	for (const term *t = terms; t < terms_end; t++) {
		if (is_listed(word_list.addressees, t) || is_listed(word_list.third_parties, t)) return 1;
		if (is_listed(word_list.groups, t) || is_listed(word_list.people, t) || is_listed(word_list.judging, t)) return 1;
	}
	return 0;
}

/* has_line_break also finds the break between the title and the text. */
static int has_line_break(void) {
	for (const term *t = terms; t < terms_end; t++) if (t->hash == LINE) return 1;
	return 0;
}

/* is_plain reports whether a word has no offensive stem, no signs for letters, and no emoji, which have few rows. */
static int is_plain(const word *w) {
	for (uint32_t i = w->begin; i < w->end; i++)
		if (characters[i] - (LETTER | 'a') >= 26 && characters[i] != '\'') return 0;
	return !has_offensive_stem(w);
}

/* read_distinct fills s and tokens. It reports whether the text has few words, all of them plain. */
static int read_distinct(cursor c, short_text *s) {
	s->n = 0;
	s->hashes[0] = 0;
	for (uint32_t i = 0, n = read_passage(&c); i < n; i++) {
		word w;
		token t = tokens[i];
		read_word(&(letters){characters, character_count}, t.begin, &w);
		uint32_t hash = embed(&w, s->hashes[s->n], t.embedding), seen = 0;
		for (uint32_t k = 1; k <= s->n; k++) seen |= s->hashes[k] == hash;
		if (seen) continue;
		if (s->n == FEW_WORDS || !is_plain(&w)) return 0;

		tokens[s->n] = t;
		s->words[s->n++] = w;
		s->hashes[s->n] = hash;
	}
	return 1;
}

/* list_rows writes the numbers of the rows that embed sums for word i, and returns how many there are. */
static uint32_t list_rows(const short_text *s, uint32_t i, uint32_t out[MOST_ROWS]) {
	const word *w = &s->words[i];
	uint32_t n = 0, lanes[4];
	runs r = no_runs();
	add_letter(&r, w->c[0]);
	for (uint32_t k = 1; k <= w->n; k++) {
		wasm_v128_store(lanes, rows_of_runs(add_letter(&r, w->c[k])));
		out[n++] = lanes[1];
		out[n++] = lanes[3];
	}

	wasm_v128_store(lanes, rows_of_word(s->hashes[i], r.all));
	for (int lane = 1; lane < 4; lane++) out[n++] = lanes[lane];
	return n;
}

/* lower_findings lowers the findings to what the first n tokens score. */
static void lower_findings(finding worst[LABELS], uint32_t n) {
	int32_t logits[LABELS];
	classify(tokens, n, worst[TOXICITY].language, logits);
	for (int o = 0; o < LABELS; o++) {
		if (logits[o] >= worst[o].logit) continue;
		worst[o].logit = logits[o];
		worst[o].score = score_of(o, logits[o]);
	}
}

/* lower_without_row lowers the findings to what the text scores if word i lacks one of its rows. */
static void lower_without_row(finding worst[LABELS], const short_text *s, uint32_t i, uint32_t row) {
	token whole = tokens[i];
	v128_t share = wasm_i16x8_splat(share_of[2 * s->words[i].n + 3]);
	EACH(v, VECTORS) {
		v128_t part = wasm_i16x8_mul(wasm_i16x8_load8x8(learnt.rows[row] + 8 * v), share);
		tokens[i].embedding[v] = wasm_i16x8_sub(whole.embedding[v], part);
	}

	lower_findings(worst, s->n);
	tokens[i] = whole;
}

static int is_worth_doubt(const finding worst[LABELS]) {
	int doubtful = 0;
	for (int o = 0; o < LABELS; o++) doubtful |= worst[o].score >= WORTH_DOUBT;
	return doubtful;
}

/* discount_collisions corrects the model's findings if the text is very short, and nothing backs them up. */
static void discount_collisions(finding worst[LABELS]) {
	if (terms_end - terms > FEW_TERMS || character_count > WHOLE) return;

	short_text s;
	if (!is_worth_doubt(worst) || has_offensive_word() || !read_distinct(worst[TOXICITY].start, &s)) return;

	int judges = s.n > 1 && may_judge_people();
	if (!judges || has_line_break()) lower_findings(worst, s.n); /* within a sentence, a repetition has a meaning */
	if (judges) return;

	for (uint32_t i = 0; i < s.n; i++) {
		uint32_t rows[MOST_ROWS];
		for (uint32_t k = 0, n = list_rows(&s, i, rows); k < n; k++) lower_without_row(worst, &s, i, rows[k]);
	}

	/* Words such as "cleaner" occur in stereotypes, but attack nobody as the name of a thing. */
	if (s.n <= 2 && worst[IDENTITY_ATTACK].score > worst[TOXICITY].score)
		worst[IDENTITY_ATTACK].score = worst[TOXICITY].score;
}

#endif
