/* shape.h: what a text looks like, whatever it says: letters and capitals, links, addresses, repetition.
 * Configurations of version 1 (legacy.h) depend on these exact counts, so this file does not follow the spam rule.
 *
 * A text is looked at in blocks of 32 bytes, of which every property is a mask with a bit for each byte. The masks of a block and the next one
 * leave few places that can be a link or an address, and only these are looked at by themselves. So no text costs much more than others.
 */
#ifndef SHAPE_H
#define SHAPE_H

#include "../spam/blocks.h"

enum {
	LOOKED_AT = 20 << 10, /* bytes; of longer texts the beginning counts */
	PLACES_LOOKED_AT = 300, /* that can be a link or an address */
	WIDE = 600,           /* characters from U+F000 to U+FFFF, among which wide forms are read as ASCII */
	WORDS = 600,          /* of which it is noticed if they are repeated */
	WORDS_IN_ROW = 4,     /* are repetition */
	BYTES_IN_ROW = 8,
};

typedef struct {
	uint32_t solid, letters, upper; /* bytes that are no spaces; letters of ASCII; of these capitals */
	uint32_t links, linked;         /* links, and bytes in them */
	uint32_t addresses;             /* e-mail addresses and phone numbers */
	int handles;                    /* an @name after the first block, where replies have theirs */
	int repeats;                    /* a word or a character, many times in a row */
} shape;

/* next_space returns where the next space is, or the end. */
static VECTORS const uint8_t *next_space(const uint8_t *p) {
	for (;; p += HALF) {
		uint32_t found = bits(spaces(wasm_v128_load(p)));
		if (found) return p + __builtin_ctz(found);
	}
}

/* ---- links and addresses ---- */

/* Endings that make words with a dot between them a link. Those that are also words, and come after a dot when somebody forgets a space,
 * make one only before a slash. */
static const char *const endings[] = {
	"com", "net", "org", "info", "biz", "co", "io", "tv", "tk", "ru", "uk", "de", "fr", "es", "nl", "eu", "ca", "au", "br", "pl",
	"xyz", "me", "be", "us", "it", "in", "ly", "to", "gl", "online", "site", "shop", "club", "top", "link", "live", "app", "dev", 0,
};
enum { FIRST_WEAK = 21, LONGEST_ENDING = 6, PLACES = 128 };

/* The endings by their letters: where the search for one begins follows from them, and it ends at an empty place. */
static struct { uint64_t letters; int weak; } places[PLACES];

/* last_letters returns the n bytes before end, 1 to 8, in lower case if they are letters. */
static inline uint64_t last_letters(const uint8_t *end, uint32_t n) {
	uint64_t letters;
	__builtin_memcpy(&letters, end - 8, 8);
	return (letters | 0x2020202020202020) >> (64 - 8 * n);
}

/* place returns where the letters of an ending are, or would be. */
static inline uint32_t place_of(uint64_t letters) {
	uint32_t k = (uint32_t)(letters * 0x9e3779b97f4a7c15 >> 57);
	while (places[k].letters && places[k].letters != letters) k = (k + 1) % PLACES;
	return k;
}

static void learn_endings(void) {
	for (uint32_t i = 0; endings[i]; i++) {
		uint8_t room[8 + LONGEST_ENDING];
		uint32_t n = tk_strlen(endings[i]);
		__builtin_memcpy(room + 8, endings[i], n);
		uint64_t letters = last_letters(room + 8 + n, n);
		places[place_of(letters)].letters = letters;
		places[place_of(letters)].weak = i >= FIRST_WEAK;
	}
}

/* is_ending reports whether the letters from p to end make a link of what is before them. Only .COM may be in capitals: others are words. */
static int is_ending(const uint8_t *p, const uint8_t *end) {
	if (end > p + LONGEST_ENDING) return 0;
	uint64_t letters = last_letters(end, (uint32_t)(end - p));
	uint32_t k = place_of(letters);
	return places[k].letters && (!places[k].weak || *end == '/') && (*p & 32 || letters == ('c' | 'o' << 8 | 'm' << 16));
}

/* is_com reports whether com stands at p by itself: with a space beside the dot, which is a way to hide a link, no other ending counts. */
static int is_com(const uint8_t *p) {
	return (p[0] | 32) == 'c' && (p[1] | 32) == 'o' && (p[2] | 32) == 'm' && !is_letter(p[3]) && !is_digit(p[3]) && p[3] < 0x80;
}

/* is_unspaced reports whether a character that begins with the byte is of the scripts of Asia, many of which have no
 * spaces: U+0800 to U+D7FF, without the signs and arrows from U+2000 on. */
static inline int is_unspaced(uint8_t c) { return c >= 0xe0 && c <= 0xed && c != 0xe2; }

static VECTORS const uint8_t *add_link(const uint8_t *from, const uint8_t *p, shape *s) {
	const uint8_t *end = next_space(p);
	s->links++;
	if (!is_unspaced(*from)) s->linked += (uint32_t)(end - from); /* else it is a sentence with a link in it */
	return end + 1; /* a domain without a path is found at its end, and must not count again */
}

/* domain looks at what ends at end, with a dot before its last part. at is behind the last @. Returns where to go on. */
static VECTORS const uint8_t *domain(const uint8_t *token, const uint8_t *at, const uint8_t *part, const uint8_t *end, shape *s) {
	if (at > token) {
		s->addresses++;
		return end;
	}
	int www = (token[0] | 32) == 'w' && (token[1] | 32) == 'w' && (token[2] | 32) == 'w' && token[3] == '.' && token + 4 < part;
	return www || is_ending(part, end) ? add_link(token, end, s) : end;
}

/* ---- words that follow themselves ---- */

typedef struct { const uint8_t *p; uint32_t n, times, all; } words;

static inline VECTORS v128_t lower(v128_t v) {
	return wasm_v128_or(v, wasm_v128_and(among(v, 'A', 26), wasm_i8x16_splat(32)));
}

/* same reports whether n bytes at a and at b are the same word, whatever the case. */
static inline VECTORS int same(const uint8_t *a, const uint8_t *b, uint32_t n) {
	for (;; a += HALF, b += HALF, n -= HALF) {
		uint32_t differ = bits(wasm_i8x16_ne(lower(wasm_v128_load(a)), lower(wasm_v128_load(b))));
		if (n <= HALF) return (differ & ((1u << n) - 1)) == 0;
		if (differ) return 0;
	}
}

/* word_ends notes a word, and reports whether it has stood there so often that it is repetition. */
static inline VECTORS int word_ends(words *w, const uint8_t *p, const uint8_t *end) {
	uint32_t n = (uint32_t)(end - p);
	w->times = n == w->n && same(p, w->p, n) ? w->times + 1 : 1;
	w->p = p;
	w->n = n;
	w->all++;
	return w->times == WORDS_IN_ROW;
}

/* ---- a text ---- */

/* Where the look at a text has come to: the present block and the next one as masks, and what they do not show of the text before. */
typedef struct {
	const uint8_t *p, *token, *word, *at; /* where what is between spaces begins, and the present name; behind the last @ of an address */
	const uint8_t *quiet;                 /* nothing begins before: it is part of something */
	uint64_t space, name, letter, digit, dial, dot, ats, after_name, after_space;
	uint32_t was_name, was_space, was_same, looks;
} place;

#define BOTH(m) (now->m | (uint64_t)next->m << BLOCK)

static inline void arrive(place *l, const marks *now, const marks *next) {
	l->space = BOTH(space), l->name = BOTH(name), l->letter = BOTH(letter), l->digit = BOTH(digit), l->dial = BOTH(dial), l->dot = BOTH(dot);
	l->after_name = l->name << 1 | l->was_name;
	l->after_space = l->space << 1 | l->was_space;
	l->ats = BOTH(at) & l->after_name & l->name >> 1;
}

static inline void leave(place *l) {
	l->token = behind((uint32_t)l->space, l->p, l->token);
	l->word = behind((uint32_t)~l->name, l->p, l->word);
	l->at = behind((uint32_t)l->ats, l->p, l->at);
	l->was_name = (uint32_t)l->name >> (BLOCK - 1);
	l->was_space = (uint32_t)l->space >> (BLOCK - 1);
	l->p += BLOCK;
}

/* phone looks at a number that begins with + or 0 at a bit. With 9 to 15 digits it is one to call; other long numbers are counts more often than
 * not. Returns where it ends. */
static inline const uint8_t *phone(const place *l, uint64_t begin, shape *s) {
	uint64_t dial = l->dial | begin, end = (dial + begin) & ~dial; /* adding the first bit of a row finds its end */
	int digits = __builtin_popcountll(l->digit & (end - begin));
	s->addresses += digits >= 9 && digits <= 15 && !(l->letter & end);
	return l->p + (end ? __builtin_ctzll(end) : BLOCK);
}

/* find looks for links and addresses around the dots, colons and first digits of the present block. */
static inline VECTORS void find(place *l, uint32_t colon, uint32_t first, shape *s) {
	uint64_t two = l->letter & l->letter >> 1, three = two & l->letter >> 2 & ~(l->name >> 3);
	uint64_t parts = ((uint32_t)l->dot & l->after_name & two >> 1) << 1; /* begin behind a dot */
	uint64_t domains = (l->name + parts) & ~l->name & ~(l->dot & l->name >> 1);
	uint64_t schemes = colon & l->after_name & ~(l->name >> 1 | l->space >> 1);
	uint64_t apart = (uint32_t)l->dot & ((l->space >> 1 & three >> 2) | (l->after_space & three >> 1));
	uint64_t dial = l->dial & l->dial >> 1 & l->dial >> 2, phones = first & ~l->after_name & ~(l->dot << 1) & dial >> 1 & dial >> 4 & dial >> 6;
	for (uint64_t m = domains | schemes | apart | phones; m && l->looks < PLACES_LOOKED_AT; m &= m - 1) {
		uint64_t one = m & -m, before = one - 1;
		const uint8_t *here = l->p + __builtin_ctzll(m), *token = behind(l->space & before, l->p, l->token);
		if (here < l->quiet) continue;
		l->looks++;
		if (one & domains) l->quiet = domain(token, behind(l->ats & before, l->p, l->at), behind(~l->name & before, l->p, l->word), here, s);
		else if (one & phones) l->quiet = phone(l, one, s);
		else if (one & schemes ? here[1] == '/' && here[2] == '/' : is_com(here + 1 + is_space(here[1])) && !is_space(here[-1 - is_space(here[-1])]))
			l->quiet = add_link(one & schemes ? token : here, here + 2, s);
	}
}

/* repeats reports whether a word or a byte stands many times in a row where the present block is. */
static inline VECTORS int repeats(place *l, words *w, block v) {
	_Static_assert(BYTES_IN_ROW == 8, "seven bytes are like the next one");
	block next = load(l->p + 1);
	uint64_t same = bits(wasm_i8x16_eq(v.a, next.a)) | bits(wasm_i8x16_eq(v.b, next.b)) << HALF;
	same = (same & ~l->space & (l->dial | l->letter | ~l->name)) << 6 | l->was_same; /* of ASCII */
	l->was_same = (uint32_t)(same >> BLOCK) & 63;
	same &= same >> 1 & same >> 2;
	if (same & same >> 3 & same >> 4) return 1;
	for (uint64_t m = (uint32_t)(l->after_name & ~l->name); m && w->all < WORDS; m &= m - 1) {
		if (word_ends(w, behind(~l->name & ((m & -m) - 1), l->p, l->word), l->p + __builtin_ctzll(m))) return 1;
	}
	return 0;
}

/* narrow copies a text with ASCII in the place of its wide forms, as in ｅｘａｍｐｌｅ．ｃｏｍ, and returns its length then. It
 * reads and writes up to HALF bytes more. */
static VECTORS uint32_t narrow(uint8_t *out, const uint8_t *p, uint32_t n) {
	const uint8_t *end = p + n;
	uint8_t *to = out;
	for (uint32_t seen = 0; p < end && seen < WIDE;) {
		v128_t v = wasm_v128_load(p);
		uint32_t plain = (uint32_t)__builtin_ctz(bits(wasm_i8x16_eq(v, wasm_i8x16_splat((char)0xef))) | 1 << HALF);
		if (p + plain + 3 > end) break;
		wasm_v128_store(to, v);
		p += plain, to += plain;
		if (plain == HALF) continue;
		uint32_t c = (uint32_t)(p[1] - 0xbc) << 6 | (p[2] & 0x3f); /* from U+FF00 on */
		if (c - 1 < 94) *to++ = (uint8_t)(' ' + c), p += 3;
		else *to++ = *p++;
		seen++;
	}
	__builtin_memcpy(to, p, (size_t)(end - p));
	return (uint32_t)(to - out + (end - p));
}

/* look adds the shape of a text to what it has of others. */
static VECTORS void look(tk_bytes t, shape *s) {
	static uint8_t room[BLOCK + LOOKED_AT + 3 * BLOCK];
	uint32_t n = narrow(room + BLOCK, t.p, t.n < LOOKED_AT ? t.n : LOOKED_AT);
	const uint8_t *p = room + BLOCK;
	__builtin_memset(room + BLOCK + n, 0, 3 * BLOCK);
	place l = {.p = p, .token = p, .word = p, .at = p, .quiet = p, .was_space = 1};
	words w = {p, 0, 0, 0};
	for (marks now = see(p), next; l.p <= p + n; now = next) { /* the end is looked at, too: words end there */
		block v = load(l.p);
		next = see(l.p + BLOCK);
		arrive(&l, &now, &next);
		find(&l, is(v, ':'), is(v, '0') | is(v, '+'), s);
		if (s->solid) s->handles |= (now.at & l.after_space & l.letter >> 1) != 0;
		if (!s->repeats) s->repeats = repeats(&l, &w, v);
		s->solid += BLOCK - (uint32_t)__builtin_popcount(now.space);
		s->letters += (uint32_t)__builtin_popcount(now.letter);
		s->upper += (uint32_t)__builtin_popcount(from(v, 'A', 26));
		leave(&l);
	}
}

#endif
