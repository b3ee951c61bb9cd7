/* corpus.h: the texts to learn from, as numbers of words, and every different word once, with its rows of the model. */
#ifndef CORPUS_H
#define CORPUS_H

#include "toxicity/negation.h"

enum { TEXTS = 1 << 19, WORDS = 1 << 24, ENTRIES = 1 << 19, SLOTS = 2 * ENTRIES };
enum { LONGEST = 400 };    /* words of a text that count */
enum { CHARACTERS = 4000 }; /* of a text that are read */

typedef struct {
	uint32_t start, n;   /* among the words of all texts */
	float label[LABELS]; /* 0 to 1, or below 0: nobody was asked */
	float aim[LABELS];   /* what the model is to say: the labels, and what teachers think */
} text;

typedef struct {
	word w;
	uint32_t hash, start, n; /* its rows are among those of all entries */
	uint32_t slip;     /* the entry of the word with a typing error, 0 if there is none yet */
	uint32_t group;    /* 1 if the word is a plural noun for a group of people */
} entry;

/* A word of a text is the number of its entry, plus this bit if it is negated. */
enum { NEGATED_BIT = ENTRIES };

static text texts[TEXTS];
static uint32_t words[WORDS], text_count, word_count;
static entry entries[ENTRIES];
static uint16_t rows_of[ENTRIES * 32];
static uint32_t entry_count = 1, row_count; /* entry 0 is none */
static struct { uint64_t key; uint32_t id; } slots[SLOTS];

/* entry_of finds the entry of a word, and makes it when the word is new; 0 if there is no room. */
static uint32_t entry_of(word *w) {
	uint64_t key = 14695981039346656037ull;
	for (uint32_t i = 0; i < w->n; i++) key = (key ^ w->c[i]) * 1099511628211ull;
	key = (key ^ key >> 29) | 1;
	uint32_t at = (uint32_t)(key >> 20) % SLOTS;
	while (slots[at].key && slots[at].key != key) at = (at + 1) % SLOTS;
	if (slots[at].key) return slots[at].id;
	if (entry_count == ENTRIES || row_count + MOST_ROWS > sizeof rows_of / sizeof *rows_of) return 0;
	runs r = no_runs();
	entries[entry_count] = (entry){.w = *w, .start = row_count, .n = 2 * w->n};
	w->c[w->n] = MARK;
	add_letter(&r, w->c[0]);
	for (uint32_t i = 1; i <= w->n; i++) {
		uint32_t rows[4];
		wasm_v128_store(rows, rows_of_runs(add_letter(&r, w->c[i])));
		for (int k = 1; k < 4; k += 2) rows_of[row_count++] = (uint16_t)rows[k]; /* three and five letters */
	}
	entries[entry_count].hash = r.all;
	slots[at].key = key;
	return slots[at].id = entry_count++;
}

/* add_text reads a text as the rule does. Returns 0 if there is no room. */
static int add_text(const uint8_t *p, uint32_t size, const float *label) {
	static uint32_t characters[CHARACTERS + 1];
	letters l = {characters, read_text(p, size, characters, CHARACTERS)};
	characters[l.n] = 0;
	uint32_t at = 0;
	negations n = {0};
	word w;
	if (text_count == TEXTS || word_count + LONGEST > WORDS) return 0;
	text *t = &texts[text_count];
	t->start = word_count;
	for (t->n = 0; t->n < LONGEST; t->n++) {
		uint32_t from = at;
		at = read_word(&l, at, &w);
		if (!w.n) break;
		uint32_t id = entry_of(&w);
		if (!id) return 0;
		words[word_count++] = id | (is_negated(&l, from, &w, entries[id].hash, &n) ? NEGATED_BIT : 0);
	}
	for (int o = 0; o < LABELS; o++) t->label[o] = t->aim[o] = label[o];
	text_count++;
	return 1;
}

#endif
