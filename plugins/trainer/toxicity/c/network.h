/* network.h: the model in floating point, and its forward pass. model.h describes the architecture. */
#ifndef NETWORK_H
#define NETWORK_H

#include "corpus.h"

/* A vector has one value for each filter. Explicit vectors fix the order of all additions, which keeps training both
 * fast and reproducible. */
typedef float vector __attribute__((vector_size(4 * FILTERS), aligned(16)));
typedef int32_t mask __attribute__((vector_size(4 * FILTERS), aligned(16)));
typedef float quad __attribute__((vector_size(16)));

#define INLINE __attribute__((always_inline)) static inline

/* How much of its previous value each filter keeps. It must match carry in score.h. */
#define EIGHT(x) x, x, x, x, x, x, x, x
static const vector decay = {EIGHT(0), EIGHT(0), EIGHT(0.5f), EIGHT(0.75f)};

/* The weights. */
static _Alignas(64) vector rows[ROWS];
static vector filter_bias, hidden_weights[HIDDEN][POOLS];
static float hidden_bias[HIDDEN], label_weights[LABELS][HIDDEN], label_bias[LABELS];

/* Adagrad's sums of squared gradients. The values of a row share one sum, as do the inputs of a hidden unit. */
static struct {
	float rows[ROWS], filter_bias[FILTERS], hidden_weights[HIDDEN][POOLS], hidden_bias[HIDDEN];
	float label_weights[LABELS][HIDDEN], label_bias[LABELS];
} squares;

/* The activations of the last text. */
static struct { const entry *word; uint32_t context[4], negated; } tokens[LONGEST];
static vector pooled[POOLS];
static int pools;      /* that are in use: all of them only if a word is negated */
static mask argmax[2]; /* by negation: the word of each filter's maximum, or -1 if no activation is positive */
static float hidden[HIDDEN], logits[LABELS];

INLINE float root(float x) { return __builtin_sqrtf(x); }

INLINE vector only(mask m, vector v) { return (vector)(m & (mask)v); }

INLINE vector choose(mask m, vector yes, vector no) { return (vector)((m & (mask)yes) | (~m & (mask)no)); }

INLINE float total(vector v) {
	union { vector v; quad q[FILTERS / 4]; } u = {v};
	quad sum = ((u.q[0] + u.q[1]) + (u.q[2] + u.q[3])) + ((u.q[4] + u.q[5]) + (u.q[6] + u.q[7]));
	return (sum[0] + sum[1]) + (sum[2] + sum[3]);
}

/* e_to is the exponential function. */
static double e_to(double x) {
	if (x < -700) return 0;
	double turns = __builtin_floor(x * 1.4426950408889634 + 0.5), r = x - turns * 0.6931471805599453, sum = 1;
	for (int i = 8; i > 0; i--) sum = 1 + sum * (r / i);
	union { uint64_t bits; double d; } two = {(uint64_t)(1023 + (int64_t)turns) << 52};
	return sum * two.d;
}

INLINE double sigmoid(double logit) { return 1 / (1 + e_to(-logit)); }

INLINE float share(const entry *e) { return (float)share_of[e->n + 3] / SHARE_ONE; }

/* embed sums the rows of a token, and clips the sum to the eight bits that the rule has for it. */
INLINE vector embed(const entry *e, const uint32_t context[4]) {
	const vector limit = (vector){0} + 127.0f / ROW_ONE;
	vector sum = rows[context[1]] + rows[context[2]] + rows[context[3]];
	for (const uint16_t *r = rows_of + e->start, *end = r + e->n; r < end; r++) sum += rows[*r];
	return choose(sum > limit, limit, choose(sum < -limit, -limit, sum)) * share(e);
}

/* ends_negation reports whether the filters forget their state before word i. */
INLINE int ends_negation(uint32_t i) { return i > 0 && tokens[i - 1].negated && !tokens[i].negated; }

/* pool runs the filters over n words. */
static void pool(const uint32_t *ids, uint32_t n) {
	vector state = {0};
	for (int p = 0; p < POOLS; p++) pooled[p] = state;
	argmax[0] = argmax[1] = (mask){0} - 1;
	pools = NEGATED;
	for (uint32_t i = 0; i < n; i++) {
		const entry *e = tokens[i].word = &entries[ids[i] % ENTRIES];
		uint32_t negated = tokens[i].negated = ids[i] / NEGATED_BIT;
		wasm_v128_store(tokens[i].context, rows_of_word(i ? tokens[i - 1].word->hash : 0, e->hash));
		vector x = embed(e, tokens[i].context), *into = pooled + NEGATED * negated;
		state = ends_negation(i) ? x : x + decay * state;
		vector now = state + filter_bias;
		mask higher = now > into[MAXIMA];
		argmax[negated] = (higher & (int32_t)i) | (~higher & argmax[negated]);
		into[MAXIMA] = choose(higher, now, into[MAXIMA]);
		into[MEANS] += x;
		if (negated) pools = POOLS;
	}
	for (int p = MEANS; p < pools; p += NEGATED) pooled[p] *= 1 / (float)(n + SMOOTHING);
}

/* classify computes the logits from the pooled features. */
static void classify(void) {
	for (int o = 0; o < LABELS; o++) logits[o] = label_bias[o];
	for (int h = 0; h < HIDDEN; h++) {
		vector products = {0};
		for (int p = 0; p < pools; p++) products += pooled[p] * hidden_weights[h][p];
		float sum = hidden_bias[h] + total(products);
		hidden[h] = sum > 0 ? sum : 0;
		for (int o = 0; o < LABELS; o++) logits[o] += hidden[h] * label_weights[o][h];
	}
}

/* predict computes the logits of a whole text. */
static void predict(uint32_t id) {
	pool(words + texts[id].start, texts[id].n);
	classify();
}

#endif
