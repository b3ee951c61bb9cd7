/* pack.h: the model in whole numbers, as the rule has it, from the weights and back; and what its scores mean. */
#ifndef PACK_H
#define PACK_H

#include "network.h"

static model packed;

/* whole rounds to a whole number within what its type holds. */
static int32_t whole(double v, double limit) {
	v = v > limit ? limit : v < -limit ? -limit : v;
	return (int32_t)(v < 0 ? v - 0.5 : v + 0.5);
}

static void pack(void) {
	__builtin_memcpy(packed.form, FORM, sizeof FORM);
	for (int r = 0; r < ROWS; r++)
		for (int f = 0; f < FILTERS; f++)
			packed.rows[r][f] = squares.rows[r] == 0 ? 0 : (int8_t)whole(((float *)&rows[r])[f] * ROW_ONE, 127);
	for (int f = 0; f < FILTERS; f++) packed.filter_bias[f] = (int16_t)whole(filter_bias[f] * EMBEDDING_ONE, 32767);
	for (int h = 0; h < HIDDEN; h++) {
		const float *weights = (float *)hidden_weights[h];
		for (int a = 0; a < FEATURES; a++) packed.hidden_weights[h][a] = (int16_t)whole(weights[a] * WEIGHT_ONE, 32767);
		packed.hidden_bias[h] = whole(hidden_bias[h] * HIDDEN_ONE, 1 << 30);
	}
	for (int o = 0; o < LABELS; o++) {
		for (int h = 0; h < HIDDEN; h++)
			packed.label_weights[o][h] = (int16_t)whole(label_weights[o][h] * WEIGHT_ONE, 32767);
		packed.label_bias[o] = whole(label_bias[o] * LOGIT_ONE, 1 << 30);
	}
}

/* unpack loads the packed model for fine-tuning. Rows start with the given sum of squared gradients, and all other
 * weights with a sum so large that they stay as they are. */
static void unpack(float row_squares) {
	for (uint32_t i = 0; i < sizeof squares / sizeof(float); i++) ((float *)&squares)[i] = 1 << 30;
	for (int r = 0; r < ROWS; r++) {
		squares.rows[r] = row_squares;
		for (int f = 0; f < FILTERS; f++) ((float *)&rows[r])[f] = (float)packed.rows[r][f] / ROW_ONE;
	}
	for (int f = 0; f < FILTERS; f++) filter_bias[f] = (float)packed.filter_bias[f] / EMBEDDING_ONE;
	for (int h = 0; h < HIDDEN; h++) {
		float *weights = (float *)hidden_weights[h];
		for (int a = 0; a < FEATURES; a++) weights[a] = (float)packed.hidden_weights[h][a] / WEIGHT_ONE;
		hidden_bias[h] = (float)packed.hidden_bias[h] / HIDDEN_ONE;
	}
	for (int o = 0; o < LABELS; o++) {
		for (int h = 0; h < HIDDEN; h++) label_weights[o][h] = (float)packed.label_weights[o][h] / WEIGHT_ONE;
		label_bias[o] = (float)packed.label_bias[o] / LOGIT_ONE;
	}
}

/* ---- what scores mean ---- */

enum { MEASURED = 4096 }; /* texts with the scores of another service, at most */

/* logit_of is the logarithm of the odds, found by Newton's method. */
static double logit_of(double p) {
	double z = 0;
	p = p < 0.001 ? 0.001 : p > 0.999 ? 0.999 : p;
	for (int i = 0; i < 60; i++) {
		double q = sigmoid(z), step = (p - q) / (q * (1 - q));
		z += step > 1 ? 1 : step < -1 ? -1 : step;
	}
	return z;
}

static void sort(double *v, uint32_t n) {
	for (uint32_t i = 1; i < n; i++) {
		double x = v[i];
		uint32_t at = i;
		for (; at > 0 && v[at - 1] > x; at--) v[at] = v[at - 1];
		v[at] = x;
	}
}

/* around is the mean of the hundredth of sorted numbers on either side of a place; near the end, of half of those that are left. */
static double around(const double *v, uint32_t n, double share) {
	uint32_t at = (uint32_t)(share * n), near = (n - at) / 2 < n / 100 ? (n - at) / 2 : n / 100, from = at > near ? at - near : 0, to = at + near;
	double sum = 0;
	for (uint32_t i = from; i <= to; i++) sum += v[i];
	return sum / (to - from + 1);
}

/* align lists a label's scores so that as many texts reach each of them as with the other service, whose users keep their thresholds:
 * between some places in the order of all texts the logits of both are joined by lines. */
static void align(int label, double *ours, double *theirs, uint32_t n) {
	static const double places[] = {0.1, 0.3, 0.5, 0.7, 0.8, 0.86, 0.9, 0.92, 0.94, 0.96, 0.97, 0.98, 0.99};
	enum { PLACED = sizeof places / sizeof *places };
	double from[PLACED], to[PLACED];
	int k = 0;
	sort(ours, n);
	sort(theirs, n);
	for (int i = 0; i < PLACED; i++) {
		from[k] = around(ours, n, places[i]);
		to[k] = around(theirs, n, places[i]);
		if (k == 0 || from[k] > from[k - 1] + 0.05) k++;
	}
	for (int i = 0; i < STEPS; i++) {
		double z = LOWEST + i / 4.0;
		int j = 1;
		while (j < k - 1 && z > from[j]) j++;
		double slope = k > 1 ? (to[j] - to[j - 1]) / (from[j] - from[j - 1]) : 1;
		packed.scores[label][i] = (uint16_t)whole(10000 * sigmoid(to[j - 1] + slope * (z - from[j - 1])), 10000);
	}
}

#endif
