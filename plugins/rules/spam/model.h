/* model.h: logistic regression on hashed features, which estimates how likely a text is to be spam.
 * plugins/trainer/spam writes the weights to model.bin.
 */
#ifndef MODEL_H
#define MODEL_H

#include "document.h"

typedef struct { const struct linear_model *model; int32_t sum; uint32_t count; } features;

#include "../features.h"

enum { WEIGHT_ONE = 32, SCORED_LINKS = 8 };

typedef struct linear_model {
	char magic[16]; /* lets the trainer find the model in the module */
	int32_t bias;   /* in 1 / WEIGHT_ONE, like the weights */
	int8_t weights[1 << FEATURE_BITS];
} linear_model;

/* The spam model, and the one that tells scams from legitimate offers. The trainer replaces the first that it finds. */
enum { SPAM_MODEL, SCAM_MODEL };
extern const linear_model model[2];

__asm__(".section .rodata.model,\"\",@\n.p2align 4\n.globl model\n.type model,@object\nmodel:\n"
	".incbin \"spam/model.bin\"\n.incbin \"spam/scam_model.bin\"\n.size model, . - model\n");

static inline void count_feature(features *f, uint32_t i, uint32_t fresh) {
	f->sum += f->model->weights[i] * (int32_t)fresh;
	f->count += fresh;
}

/* probability_of returns 0 to 10000. WebAssembly floating point is exact, so every node computes the same. */
static int32_t probability_of(features f) {
	if (f.count == 0) return 0;
	double logit = (f.model->bias + f.sum / __builtin_sqrt(__builtin_sqrt(f.count))) / WEIGHT_ONE;
	double odds = 1 + (logit < -16 ? -16 : logit > 16 ? 16 : logit) / 256;
	for (int i = 0; i < 8; i++) odds *= odds; /* approximates exp(logit) */
	return (int32_t)(10000 * (odds / (1 + odds)));
}

static inline int32_t higher(int32_t a, int32_t b) { return a > b ? a : b; }

/* add_code adds the features of the first MODEL_INPUT bytes of a document's code. */
static features add_code(features f, const document *d) {
	uint32_t left = MODEL_INPUT;
	for (const span *s = d->code; s < d->code + d->code_count && left; s++) {
		uint32_t n = (uint32_t)(s->end - s->start) < left ? (uint32_t)(s->end - s->start) : left;
		f = add_features(f, (tk_bytes){s->start, n});
		left -= n;
	}
	return f;
}

/* highest_probability returns the highest probability of the prose alone, with one link's host, or with the code. Links and
 * code can therefore add evidence, but cannot dilute it. */
static int32_t highest_probability(int which, const document *title, const document *text, const tk_bytes *hosts,
                                   uint32_t count) {
	static uint32_t in_prose[sizeof counted / sizeof *counted];
	__builtin_memset(counted, 0, sizeof counted);
	features prose = add_features(add_features((features){&model[which], 0, 0}, title->prose), text->prose);
	int32_t highest = probability_of(prose);
	if (count) __builtin_memcpy(in_prose, counted, sizeof counted);
	for (uint32_t i = 0; i < count && i < SCORED_LINKS; i++) {
		highest = higher(highest, probability_of(add_features(prose, hosts[i])));
		__builtin_memcpy(counted, in_prose, sizeof counted);
	}
	if (!title->code_count && !text->code_count) return highest;
	return higher(highest, probability_of(add_code(add_code(prose, title), text)));
}

#endif
