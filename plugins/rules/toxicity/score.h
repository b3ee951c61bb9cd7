/* score.h: scores a text with the model. */
#ifndef SCORE_H
#define SCORE_H

#include "model.h"

extern const model learnt;

enum { LETTERS = 24000 };       /* of a title and a text; what follows does not count */
enum { ANSWERS = FILTERS / 8 }; /* vectors of the answers of all filters */
enum { MANY = 4500 };           /* words; no honest text has more, and of those that follow the shortest do not count */

/* A text of so many characters is scored as a whole, as those that the model learnt from; a longer one in stretches of so many. */
enum { WHOLE = 1500, STRETCH = 180 };

/* Much that is read looks bad by chance: with each doubling of a long text, the logit of its worst stretch counts so much less. */
enum { DOUBT = HIDDEN_ONE * WEIGHT_ONE * 7 / 32 };

/* What the filters answered to a stretch of a text, and what follows from it. */
typedef struct {
	int16_t answer[2 * FILTERS]; /* the strongest, above 0, and the means; in ANSWER_ONE / 8 */
	int16_t where[FILTERS];      /* the number of the word with the strongest */
	int32_t hidden[HIDDEN];      /* in HIDDEN_ONE */
	int64_t logit[LABELS];       /* in HIDDEN_ONE * WEIGHT_ONE */
	uint32_t score[LABELS];      /* 0 to 10000 */
} reading;

/* How far a text was read. */
typedef struct { uint32_t at, words, before, stretch; } place; /* stretch: characters that are scored together */

static uint32_t characters[LETTERS + 1], character_count;
static uint16_t word_begins[LETTERS]; /* by the word's number, among the characters */

/* Vectors stay in registers only where loops over them are written out. */
#define EACH(i, n) _Pragma("clang loop unroll(full)") for (int i = 0; i < n; i++)

/* add_rows adds three rows, whose numbers are behind the first, to what a word says to each filter. */
static inline v128_t add_rows(v128_t said, v128_t rows) {
	_Static_assert(sizeof *learnt.rows == 1 << 4, "bytes of a row");
	v128_t at = wasm_i32x4_add(wasm_i32x4_shl(rows, 4), wasm_i32x4_splat((int32_t)(uintptr_t)learnt.rows));
	said = wasm_i8x16_add_sat(said, wasm_v128_load((const void *)(uintptr_t)wasm_i32x4_extract_lane(at, 1)));
	said = wasm_i8x16_add_sat(said, wasm_v128_load((const void *)(uintptr_t)wasm_i32x4_extract_lane(at, 2)));
	return wasm_i8x16_add_sat(said, wasm_v128_load((const void *)(uintptr_t)wasm_i32x4_extract_lane(at, 3)));
}

/* answer_word lets the filters answer to a word, and returns its hash. */
static inline uint32_t answer_word(word *w, uint32_t before, v128_t answer[ANSWERS]) {
	runs r = no_runs();
	v128_t said = wasm_i8x16_const_splat(0), share = wasm_i16x8_splat(share_of[3 * w->n + 3]);
	w->c[w->n] = MARK;
	add_letter(&r, w->c[0]);
	for (const uint32_t *c = w->c; *c != MARK;) said = add_rows(said, rows_of_runs(add_letter(&r, *++c)));
	said = add_rows(said, rows_of_word(before, r.all));
	answer[0] = wasm_i16x8_mul(wasm_i16x8_extend_low_i8x16(said), share);
	answer[1] = wasm_i16x8_mul(wasm_i16x8_extend_high_i8x16(said), share);
	return r.all;
}

/* read_answers lets every filter answer to every word of the next stretch. Returns 0 at the end of the text. */
static int read_answers(reading *r, place *p) {
	const letters l = {characters, character_count};
	v128_t most[ANSWERS], where[ANSWERS], sum[2 * ANSWERS], now[ANSWERS];
	uint32_t first = p->words, until = p->at + p->stretch;
	word w;
	EACH(a, ANSWERS) most[a] = where[a] = sum[2 * a] = sum[2 * a + 1] = wasm_i16x8_const_splat(0);
	while (p->at < until && (p->at = read_word(&l, p->at, &w), w.n)) {
		if (p->words >= MANY && w.n < 3) continue;
		v128_t number = wasm_i16x8_splat((int16_t)p->words);
		word_begins[p->words++] = (uint16_t)w.begin;
		p->before = answer_word(&w, p->before, now);
		EACH(a, ANSWERS) {
			v128_t answer = wasm_i16x8_add_sat(now[a], wasm_v128_load(learnt.filter_bias + 8 * a));
			where[a] = wasm_v128_bitselect(number, where[a], wasm_i16x8_gt(answer, most[a]));
			most[a] = wasm_i16x8_max(answer, most[a]);
			sum[2 * a] = wasm_i32x4_add(sum[2 * a], wasm_i32x4_extend_low_i16x8(now[a]));
			sum[2 * a + 1] = wasm_i32x4_add(sum[2 * a + 1], wasm_i32x4_extend_high_i16x8(now[a]));
		}
	}
	int32_t sums[FILTERS], by = 8 * (int32_t)(p->words - first + FEW);
	EACH(a, ANSWERS) {
		wasm_v128_store(r->answer + 8 * a, wasm_i16x8_shr(most[a], 3));
		wasm_v128_store(r->where + 8 * a, where[a]);
		wasm_v128_store(sums + 8 * a, sum[2 * a]);
		wasm_v128_store(sums + 8 * a + 4, sum[2 * a + 1]);
	}
	for (int f = 0; f < FILTERS; f++) r->answer[FILTERS + f] = (int16_t)(sums[f] / by);
	return w.n > 0 || p->words > first;
}

/* score_of looks a logit up. */
static uint32_t score_of(const uint16_t scores[STEPS], int64_t logit) {
	enum { ONE = HIDDEN_ONE * WEIGHT_ONE, STEP = ONE / 4 };
	if (logit <= LOWEST * ONE) return scores[0];
	if (logit >= HIGHEST * ONE) return scores[STEPS - 1];
	int32_t at = (int32_t)logit - LOWEST * ONE, low = scores[at / STEP], high = scores[at / STEP + 1];
	return (uint32_t)(low + (high - low) * (at % STEP) / STEP);
}

/* weigh adds up the answers, each times its weight. */
static inline int32_t weigh(const int16_t *answer, const int16_t *weights) {
	v128_t sum = wasm_i32x4_const_splat(0);
	EACH(a, 2 * ANSWERS) sum = wasm_i32x4_add(sum, wasm_i32x4_dot_i16x8(wasm_v128_load(answer + 8 * a), wasm_v128_load(weights + 8 * a)));
	return wasm_i32x4_extract_lane(sum, 0) + wasm_i32x4_extract_lane(sum, 1) + wasm_i32x4_extract_lane(sum, 2) + wasm_i32x4_extract_lane(sum, 3);
}

/* conclude says by the answers how much speaks for each label. */
static void conclude(reading *r) {
	for (int h = 0; h < HIDDEN; h++) {
		int32_t sum = (weigh(r->answer, learnt.hidden_weights[h]) >> 10) + learnt.hidden_bias[h];
		r->hidden[h] = sum > 0 ? sum : 0;
	}
	for (int o = 0; o < LABELS; o++) {
		r->logit[o] = learnt.label_bias[o];
		EACH(h, HIDDEN) r->logit[o] += (int64_t)r->hidden[h] * learnt.label_weights[o][h];
	}
}

/* doubt is how much less the worst stretch counts, by how much was read. */
static int64_t doubt(const place *p) {
	int64_t sum = 0;
	uint32_t left = p->at;
	for (; left > 2 * p->stretch; left /= 2) sum += DOUBT;
	return left > p->stretch ? sum + DOUBT * (left - p->stretch) / p->stretch : sum;
}

/* read_scores scores the characters that were read. For each label the stretch counts that says most for it. */
static void read_scores(reading worst[LABELS]) {
	static reading now;
	place p = {0, 0, 0, character_count > WHOLE ? STRETCH : LETTERS};
	for (int first = 1; read_answers(&now, &p) || first; first = 0) {
		conclude(&now);
		for (int o = 0; o < LABELS; o++) if (first || now.logit[o] > worst[o].logit[o]) worst[o] = now;
	}
	for (int o = 0; o < LABELS; o++) worst[o].score[o] = score_of(learnt.scores[o], worst[o].logit[o] - doubt(&p));
}

#endif
