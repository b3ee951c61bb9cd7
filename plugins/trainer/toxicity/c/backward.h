/* backward.h: backpropagation with Adagrad, for the text of the last forward pass. */
#ifndef BACKWARD_H
#define BACKWARD_H

#include "network.h"

/* The weight of each label in the loss. */
static const float importance[LABELS] = {1, 0.5f, 0.5f, 0.5f, 0.5f, 1};

/* rate_for adds a squared gradient to a sum, and returns the learning rate that follows from it. */
INLINE float rate_for(float *sum, float square, float rate) { return rate / (root(*sum += square) + 1e-6f); }

INLINE void update(float *weight, float *sum, float gradient, float rate) {
	*weight -= gradient * rate_for(sum, gradient * gradient, rate);
}

/* update_layers updates the two dense layers, and writes the gradient of the pooled features to out. */
static void update_layers(const float error[LABELS], vector out[POOLS], float rate) {
	float mean_square[POOLS];
	for (int k = 0; k < pools; k++) mean_square[k] = total(pooled[k] * pooled[k]) / FILTERS, out[k] = (vector){0};
	for (int h = 0; h < HIDDEN; h++) {
		if (hidden[h] == 0) continue;
		float gradient = 0;
		for (int o = 0; o < LABELS; o++) {
			gradient += error[o] * label_weights[o][h];
			update(&label_weights[o][h], &squares.label_weights[o][h], error[o] * hidden[h], rate);
		}
		for (int k = 0; k < pools; k++) {
			float step = rate_for(&squares.hidden_weights[h][k], gradient * gradient * mean_square[k], rate);
			out[k] += gradient * hidden_weights[h][k];
			hidden_weights[h][k] -= step * gradient * pooled[k];
		}
		update(&hidden_bias[h], &squares.hidden_bias[h], gradient, rate);
	}
	for (int o = 0; o < LABELS; o++) update(&label_bias[o], &squares.label_bias[o], error[o], rate);
}

/* update_rows updates the rows of a token by the gradient of its embedding. */
INLINE void update_rows(uint32_t i, vector gradient, float rate) {
	const entry *e = tokens[i].word;
	gradient *= share(e);
	float square = total(gradient * gradient) / 8;
	if (square == 0) return;
	for (uint32_t k = 0; k < e->n + 3; k++) {
		uint32_t r = k < e->n ? rows_of[e->start + k] : tokens[i].context[k - e->n + 1];
		rows[r] -= rate_for(&squares.rows[r], square, rate) * gradient;
	}
}

/* update_filters updates the rows of n tokens and the filters' biases, by the gradient of the pooled features. */
static void update_filters(uint32_t n, const vector gradient[POOLS], float rate) {
	vector state = {0}, bias = {0};
	for (uint32_t i = n; i-- > 0;) {
		const vector *of = gradient + NEGATED * tokens[i].negated;
		vector own = only(argmax[tokens[i].negated] == (int32_t)i, of[MAXIMA]);
		bias += own;
		state = own + decay * state;
		update_rows(i, state + of[MEANS] * (1 / (float)(n + SMOOTHING)), rate);
		if (ends_negation(i)) state = (vector){0};
	}
	for (int f = 0; f < FILTERS; f++) update((float *)&filter_bias + f, &squares.filter_bias[f], bias[f], rate);
}

#endif
