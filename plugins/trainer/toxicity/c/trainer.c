/* trainer: trains the model of the toxicity rule. It is a WebAssembly module that uses the rule's tokenizer, so both
 * see the same words and every CPU computes the same weights. The host supplies the texts and the order of the steps.
 */
#pragma clang attribute push(__attribute__((target("simd128"))), apply_to = function)

#include "augment.h"
#include "backward.h"
#include "pack.h"

#define EXPORT(name) __attribute__((export_name(#name), used))

static const float initial_rate = 0.1f;
static const float feature_dropout = 0.1f;
static const float teacher_weight = 0.7f; /* of the teachers' predictions in a target; the label has the rest */
static const float small_error = 0.1f;    /* see learn */

static int teaching; /* whether the current model is a teacher */

/* learn takes one gradient step on a text. progress is the share of the training that is done, in 65536ths. */
EXPORT(learn) void learn(uint32_t id, uint32_t progress) {
	const text *t = &texts[id];
	const float *target = teaching ? t->label : t->aim;
	float error[LABELS], size = 0, rate = initial_rate * (1 - 0.9f * (float)progress / 65536);
	vector kept[POOLS], gradient[POOLS];
	sample s;
	s.n = 0;
	if (teaching) append(&s, t, window(t), WINDOW);
	else augment(&s, t);
	if (s.n == 0) return;
	pool(s.ids, s.n);
	for (int a = 0; a < pools * FILTERS; a++)
		((float *)kept)[a] = uniform() < feature_dropout ? 0 : 1 / (1 - feature_dropout);
	for (int k = 0; k < pools; k++) pooled[k] *= kept[k];
	classify();
	for (int o = 0; o < LABELS; o++) {
		error[o] = target[o] < 0 ? 0 : ((float)sigmoid(logits[o]) - target[o]) * importance[o];
		size += __builtin_fabsf(error[o]);
	}
	if (size < small_error) { /* Importance sampling: skip most easy examples, and scale up the rest. */
		if (uniform() * small_error >= size) return;
		for (int o = 0; o < LABELS; o++) error[o] *= small_error / size;
	}
	update_layers(error, gradient, rate);
	for (int k = 0; k < pools; k++) gradient[k] *= kept[k];
	update_filters(s.n, gradient, rate);
}

enum { BUFFER = 1 << 22 };
static _Alignas(16) uint8_t buffer[BUFFER]; /* for input from the host */
_Static_assert(sizeof packed <= BUFFER, "a model fits into the buffer");

EXPORT(buffer) uint8_t *buffer_at(void) { return buffer; }

/* add reads labels and then size bytes of text from the buffer. It returns the text's ID, or -1 if there is no room. */
EXPORT(add) int32_t add(uint32_t size) {
	float label[LABELS];
	__builtin_memcpy(label, buffer, sizeof label);
	return add_text(buffer + sizeof label, size, label) ? (int32_t)text_count - 1 : -1;
}

/* name declares that a text is the plural name of a group of people. */
EXPORT(name) void name(uint32_t id) {
	if (group_count < GROUPS) groups[group_count++] = id;
	if (texts[id].n == 1) entries[words[texts[id].start]].group = 1;
}

/* draw returns a pseudorandom number below n. */
EXPORT(draw) uint32_t draw(uint32_t n) { return random_bits() % n; }

static void randomize(void *weights, uint32_t bytes, float size) {
	for (uint32_t i = 0; i < bytes / sizeof(float); i++) ((float *)weights)[i] = (2 * uniform() - 1) * size;
}

/* begin initializes the weights of a teacher, or of a model for the rule. */
EXPORT(begin) void begin(uint32_t teacher) {
	teaching = teacher != 0;
	list_characters();
	list_scope_words();
	__builtin_memset(&squares, 0, sizeof squares);
	__builtin_memset(hidden_bias, 0, sizeof hidden_bias);
	__builtin_memset(label_bias, 0, sizeof label_bias);
	filter_bias = (vector){0};
	randomize(rows, sizeof rows, 0.1f);
	randomize(hidden_weights, sizeof hidden_weights, 1.5f / root(NEGATED * FILTERS));
	for (int h = 0; h < HIDDEN; h++) /* at first, negation changes nothing */
		for (int p = 0; p < NEGATED; p++) hidden_weights[h][NEGATED + p] = hidden_weights[h][p];
	randomize(label_weights, sizeof label_weights, 1 / root(HIDDEN));
}

/* consult adds the current teacher's predictions to the targets of a text. They also fill in unknown labels. */
EXPORT(consult) void consult(uint32_t id, uint32_t teachers) {
	text *t = &texts[id];
	predict(id);
	for (int o = 0; o < LABELS; o++) {
		float predicted = (float)sigmoid(logits[o]) / (float)teachers;
		if (t->label[o] < 0) t->aim[o] = (t->aim[o] < 0 ? 0 : t->aim[o]) + predicted;
		else t->aim[o] += teacher_weight * (predicted - t->label[o] / (float)teachers);
	}
}

/* resume continues from the model in the buffer. */
EXPORT(resume) void resume(float row_squares) {
	__builtin_memcpy(&packed, buffer, sizeof packed);
	unpack(row_squares);
}

/* compare calibrates the scores on the texts from ID first on, whose labels are the scores of another service. */
EXPORT(compare) void compare(uint32_t first) {
	static double ours[LABELS][MEASURED], theirs[LABELS][MEASURED];
	uint32_t n = 0;
	for (uint32_t id = first; id < text_count && n < MEASURED; id++, n++) {
		predict(id);
		for (int o = 0; o < LABELS; o++) {
			ours[o][n] = logits[o];
			theirs[o][n] = logit_of(texts[id].label[o]);
		}
	}
	for (int o = 0; o < LABELS; o++) align(o, ours[o], theirs[o], n);
}

/* logit returns a text's logit for a label. */
EXPORT(logit) float logit(uint32_t id, uint32_t label) {
	predict(id);
	return logits[label];
}

/* shift moves all labels of a language, so that the given logit of one label gets the given score. Call compare
 * first. */
EXPORT(shift) void shift(uint32_t language, uint32_t label, float logit, uint32_t score) {
	const uint16_t *scores = packed.scores[label];
	int i = 1;
	while (i < STEPS - 1 && scores[i] < score) i++;
	double step = i - (scores[i] > scores[i - 1] ? ((double)scores[i] - score) / (scores[i] - scores[i - 1]) : 0);
	for (int o = 0; o < LABELS; o++) packed.shift[language][o] = whole((LOWEST + step / 4 - logit) * LOGIT_ONE, 1 << 30);
}

/* hash returns the hash of the word in the buffer, or 0 unless the buffer has exactly one word. */
EXPORT(hash) uint32_t hash(uint32_t size) {
	uint32_t characters[2 * WORD + 1];
	letters l = {characters, read_text(buffer, size, characters, 2 * WORD)};
	characters[l.n] = 0;
	word w;
	if (read_word(&l, 0, &w) < l.n || w.begin > 0 || w.n == 0) return 0;
	runs r = no_runs();
	for (uint32_t i = 0; i < w.n; i++) add_letter(&r, w.c[i]);
	add_letter(&r, MARK);
	return r.all;
}

/* enter adds a word to the vocabulary, unless its bucket is full. */
EXPORT(enter) void enter(uint32_t hash, uint64_t levels) {
	uint64_t *bucket = packed.vocabulary[bucket_of(hash)];
	if (!bucket[1]) bucket[bucket[0] != 0] = fingerprint_of(hash) << LEVEL_BITS | levels;
}

/* finish returns the packed model, which has size() bytes. */
EXPORT(finish) const model *finish(void) {
	pack();
	return &packed;
}

EXPORT(size) uint32_t size(void) { return sizeof packed; }

#pragma clang attribute pop
