/* lexicon.h: compiles the word lists in lexicon.txt, and looks up terms in them. */
#ifndef LEXICON_H
#define LEXICON_H

#include "grammar.h"

extern const char lexicon_source[];

__asm__(".section .rodata.lexicon_source,\"\",@\n.globl lexicon_source\n.type lexicon_source,@object\nlexicon_source:\n"
	".incbin \"toxicity/lexicon.txt\"\n.int8 0\n.size lexicon_source, . - lexicon_source\n");

/* Swear words with asterisks, as read_word returns them. The grammar has no syntax for these. */
static const char starred_words[] = "f*ck f**k f*cking f**king f*ing f*cked f**ked sh*t s**t sh*tty bullsh*t d*mn ";
static uint32_t starred_hashes[12];

/* Parts of offensive compounds and misspellings, which are too many to list. */
static const char offensive_stems[] = "fuc fuk fck fvc fuq phuk shit bitch cunt twat slut whor nig fag dick jizz ";

static struct {
	uint32_t swearing, insults, hostile, judging, addressees, third_parties, groups, people, aimed, curse_object;
	uint32_t curses, articles, detached_object, name_calling, disparaging, things, neutral;
} word_list;

/* compile_lexicon must run after compile_phrases. */
static void compile_lexicon(void) {
	compile_grammar(lexicon_source, "");
	word_list.swearing = definition("swear_word");
	word_list.insults = definition("insult_word");
	word_list.hostile = definition("hostile_word");
	word_list.judging = definition("judging_word");
	word_list.addressees = definition("addressee");
	word_list.third_parties = definition("third_party");
	word_list.groups = definition("group");
	word_list.people = definition("people");
	word_list.curse_object = definition("curse_object");
	word_list.aimed = definition("aimed_swearing");
	word_list.curses = definition("curse");
	word_list.articles = definition("before_noun");
	word_list.detached_object = definition("detached_object");
	word_list.name_calling = definition("name_calling");
	word_list.disparaging = definition("disparaging");
	word_list.things = definition("thing");
	word_list.neutral = definition("neutral_word");

	uint32_t *hash = starred_hashes;
	for (const char *list = starred_words; *list;) *hash++ = hash_listed(&list);
}

/* is_listed reports whether a term is one of the single words of a definition. */
static int is_listed(uint32_t list, const term *t) { return is_member(&nodes[list], t->hash); }

static int is_starred(const term *t) {
	for (uint32_t i = 0; i < sizeof starred_hashes / sizeof *starred_hashes; i++)
		if (t->hash == starred_hashes[i]) return 1;
	return 0;
}

static int is_swear_word(const term *t) { return is_listed(word_list.swearing, t) || is_starred(t); }

static int is_offensive_word(const term *t) {
	return is_swear_word(t) || is_listed(word_list.insults, t) || is_listed(word_list.hostile, t);
}

static int has_offensive_stem(const word *w) {
	for (const char *stem = offensive_stems; *stem; stem++) {
		for (uint32_t at = 0; at < w->n; at++) {
			uint32_t n = 0;
			while (at + n < w->n && w->c[at + n] == (LETTER | (uint32_t)stem[n])) n++;
			if (stem[n] == ' ') return 1;
		}
		while (*stem != ' ') stem++;
	}
	return 0;
}

#endif
