/* phones.h: finds a phone number that a text pushes, whatever separates its digits.
 *
 * The host has already folded styled and full-width digits. links.h finds plainly written numbers, which count less.
 */
#ifndef PHONES_H
#define PHONES_H

#include "document.h"

enum {
	PHONE_BYTES = 6 << 10, /* that are searched at the start of the prose */
	MAX_STEPS = 1200,      /* characters that are examined in and between numbers; this bounds the fuel */
	LONG_TEXT = 12 << 10,  /* bytes from which the other signals need most of the fuel */
	LONG_TEXT_STEPS = 100, /* that are left then */
	LONG_TEXT_BYTES = 1 << 10,
	CUE_STEPS = 30,        /* what a search for a word such as "call" counts as */
	MAX_PHONES = 8,        /* different numbers that are remembered */
	MAX_GAP = 6,           /* symbols between two digits */
	NATIONAL = 10,         /* digits of a North American or Indian number, by which numbers are compared */
	MAX_DIGITS = 14,
};

/* A run is a sequence of digits, with what stands between them. */
typedef struct {
	uint8_t digits[MAX_DIGITS];
	uint32_t count;  /* can exceed MAX_DIGITS */
	uint32_t breaks; /* bit n: something stands before digit n */
	uint32_t dots, colons, commas, spaces, dashes; /* breaks that are only this character, or a comma and a space */
	uint32_t ornaments; /* breaks and digits that nobody types in an ordinary number */
	int plus;
	const uint8_t *start, *end;
} run;

typedef struct {
	uint64_t seen[MAX_PHONES];
	uint32_t count, steps, bytes;
} phone_search;

/* A digit has a value and a size in bytes, which is 0 for other characters. */
typedef struct { uint8_t value, size, ornament; } digit;

/* wide_digit reads the digits that the host does not fold: Arabic, Persian, Devanagari and those on black circles. */
static digit wide_digit(const uint8_t *p) {
	if ((p[0] == 0xd9 && p[1] >= 0xa0 && p[1] <= 0xa9) || (p[0] == 0xdb && p[1] >= 0xb0 && p[1] <= 0xb9))
		return (digit){p[1] & 15, 2, 0};
	if (p[0] == 0xe0 && p[1] == 0xa5 && p[2] >= 0xa6 && p[2] <= 0xaf) return (digit){(uint8_t)(p[2] - 0xa6), 3, 0};
	if (p[0] != 0xe2) return (digit){0};
	if (p[1] == 0x93 && p[2] == 0xbf) return (digit){0, 3, 1};
	if (p[1] == 0x9d && p[2] >= 0xb6 && p[2] <= 0xbe) return (digit){(uint8_t)(p[2] - 0xb5), 3, 1};
	if (p[1] == 0x9e && p[2] <= 0x92 && p[2] != 0x89) return (digit){(uint8_t)((p[2] - 0x80) % 10 + 1), 3, 1};
	return (digit){0};
}

static inline int stands_for_digit(uint8_t c) { return (c | 32) == 'o' || c == 'l' || c == 'I'; }

/* digit_at also reads the letters that stand in for 0 and 1, unless they start a word. */
static digit digit_at(const uint8_t *p) {
	if (is_digit(*p)) return (digit){(uint8_t)(*p - '0'), 1, 0};
	if (*p >= 0x80) return wide_digit(p);

	int n = 0;
	while (n < 4 && stands_for_digit(p[n])) n++;
	return n && !is_letter(p[n]) ? (digit){(*p | 32) != 'o', 1, 1} : (digit){0};
}

/* digits_in tells where digits may start in the block at p. */
static inline VECTORS uint32_t digits_in(const uint8_t *p) {
	block first = load(p);
	uint32_t found = from(first, '0', 10);
	if (!from(first, (char)0xd9, 10)) return found;

	block second = load(p + 1);
	found |= is(first, (char)0xd9) & from(second, (char)0xa0, 10);
	found |= is(first, (char)0xdb) & from(second, (char)0xb0, 10);
	found |= is(first, (char)0xe0) & is(second, (char)0xa5) & from(load(p + 2), (char)0xa6, 10);
	return found | (is(first, (char)0xe2) & from(second, (char)0x9d, 2));
}

/* symbol_size returns the bytes of the character at p, or 0 if it is a letter or ends a line or the text. */
static inline uint32_t symbol_size(const uint8_t *p) {
	if (*p < 0x80) return *p >= ' ' && !is_letter(*p) && !is_digit(*p);
	if (*p == 0xc2 || *p == 0xcc || (*p == 0xc3 && p[1] == 0x97)) return 2; /* such as ·, a combining mark and × */
	if (wide_digit(p).size) return 0;
	if (*p == 0xe2 || *p == 0xef || (*p == 0xe3 && p[1] == 0x80)) return 3;
	if (*p == 0xe3 && p[1] == 0x83 && p[2] >= 0xbb) return 3; /* ・ and ー */
	return *p == 0xf0 && p[1] == 0x9f ? 4 : 0;
}

/* is_modifier reports whether p is at a combining mark, a variation selector or a joiner. */
static inline int is_modifier(const uint8_t *p) {
	if (*p == 0xcc) return 1;
	return (p[0] == 0xef && p[1] == 0xb8) || (p[0] == 0xe2 && (p[1] == 0x83 || (p[1] == 0x80 && p[2] < 0x90 && p[2] > 0x8a)));
}

/* is_ornament reports whether the symbol at p is neither ordinary punctuation nor a typographic space or dash. */
static inline int is_ornament(const uint8_t *p) {
	if (*p < 0x80) return *p == '*' || *p == '~' || *p == '^' || *p == '$' || *p == '!' || *p == '@';
	return *p != 0xc2 && *p != 0xc3 && !(*p == 0xe2 && (p[1] == 0x80 || p[1] == 0x88));
}

static void note_break(run *r, const uint8_t *p, const uint8_t *end) {
	if (r->count < 32) r->breaks |= 1u << r->count;
	r->commas += *p == ',' || *p == ';';
	if (end != p + 1) return;

	r->dots += *p == '.';
	r->colons += *p == ':' || *p == '/';
	r->spaces += *p == ' ';
	r->dashes += *p == '-';
}

/* is_complete reports whether a run has all digits of a North American number, so that a further number begins. */
static inline int is_complete(const run *r) { return r->count == NATIONAL + 1 && r->digits[0] == 1 && r->digits[1] > 1; }

/* read_run reads the run that starts with the digit d at p. */
static run read_run(const uint8_t *p, digit d, phone_search *s) {
	run r = {.start = p, .plus = p[-1] == '+' || (p[-2] == '+' && (p[-1] == '(' || p[-1] == '['))};
	for (;;) {
		if (r.count < MAX_DIGITS) r.digits[r.count] = d.value;
		r.count++;
		r.ornaments += d.ornament;
		p += d.size;
		r.end = p;

		uint32_t symbols = 0;
		int ornament = 0;
		for (uint32_t size; symbols <= MAX_GAP && ++s->steps < MAX_STEPS && (size = symbol_size(p)); p += size) {
			symbols += !is_modifier(p);
			ornament |= is_ornament(p);
		}
		d = digit_at(p);
		if (symbols > MAX_GAP || s->steps >= MAX_STEPS || !d.size) return r;
		if (p == r.end) continue;

		int spaced = p[-1] == ' ' || *r.end == ' ';
		if (is_complete(&r) && p > r.end + spaced && !r.spaces) return r;
		if (spaced && r.count >= NATIONAL && (is_letter(*p) || (!r.spaces && !r.plus))) return r; /* as in "… 24/7" */

		note_break(&r, r.end, p);
		r.ornaments += ornament;
	}
}

/* is_toll_free reports whether a North American area code is one of 800, 833 … 888. */
static inline int is_toll_free(const uint8_t *d) { return d[0] == 8 && d[1] == d[2] && d[1] != 9; }

/* national_number returns the last digits of a run that has enough. */
static uint64_t national_number(const run *r) {
	uint64_t number = 0;
	for (uint32_t i = r->count - NATIONAL; i < r->count; i++) number = number * 10 + r->digits[i];
	return number;
}

/* is_round reports whether a run is written like an amount or a size in bytes. */
static int is_round(const run *r) {
	if (r->breaks || r->ornaments) return 0;

	uint64_t number = national_number(r);
	return number % 10000 == 0 || number % 1024 == 0 || number == 9999999999;
}

/* has_cue reports whether a word such as "call" stands near a run. */
static int has_cue(const run *r, phone_search *s) {
	static const char cues[] = "call contact phone mobile helpline hotline care support whatsapp dial ring toll free ";
	s->steps += CUE_STEPS;
	for (const uint8_t *p = r->start - BLOCK; p < r->end + BLOCK; p++) {
		const uint8_t *word = p;
		while (p < r->end + BLOCK && is_letter(*p)) p++;
		if (p - word > 3 && is_word_of(cues, word, p)) return 1;
	}
	return 0;
}

/* is_phone reports whether a run has the shape of a phone number. It must start with +, or be North American, Indian or
 * a national number with a leading 0. Dates, times, addresses, versions, amounts and lists do not. */
static int is_phone(const run *r, phone_search *s) {
	if (r->count < NATIONAL || r->count > MAX_DIGITS) return 0;

	int in_word = is_letter(r->start[-1]) || (is_letter(*r->end) && !r->breaks);
	if (in_word && !has_cue(r, s)) return 0;

	uint32_t breaks = (uint32_t)__builtin_popcount(r->breaks);
	uint32_t prefix = r->count - NATIONAL;
	const uint8_t *d = r->digits + prefix;
	int american = d[0] > 1 && d[1] != 9 && d[3] > 1 && (prefix == 0 || (prefix == 1 && r->digits[0] == 1));
	int grouped = r->breaks >> prefix >> 1 == (1 << 2 | 1 << 5); /* as 3, 3 and 4 digits */
	if (r->spaces == breaks && !prefix && !is_toll_free(d)) grouped = 0; /* a list, such as 256 512 1024 */
	if (american && (grouped || (is_toll_free(d) && prefix)) && r->commas + r->colons < 2) return 1;
	if (r->commas || r->colons || (r->dots && r->dots < 4 && !r->ornaments) || !r->digits[r->digits[0] == 0]) return 0;
	if (r->plus) return r->digits[0] != 0;
	if (is_reference(r->start) || is_round(r)) return 0;

	int in_india = prefix == 1 ? r->digits[0] == 0 : prefix == 0 || (prefix == 2 && r->digits[0] == 9 && r->digits[1] == 1);
	int indian = d[0] > 5 && in_india;
	if (r->ornaments > 1) return american || indian;
	if (indian && r->breaks >> prefix >> 1 == 1 << 4) return 1; /* as 5 and 5 digits */
	if (indian && ((breaks > r->spaces && (prefix || breaks > r->dashes + r->spaces)) || has_cue(r, s))) return 1; /* or an ID */
	if (american) return is_toll_free(d) || (prefix && r->dashes > 1 && r->dashes == breaks && r->breaks & 2);
	return r->digits[0] == 0 && prefix < 3 && breaks && breaks == r->spaces && (r->breaks & 0x38) && !(r->breaks & 6);
}

/* was_seen reports whether the search has found the number before, and remembers it. */
static int was_seen(phone_search *s, const run *r) {
	uint64_t number = national_number(r);
	for (uint32_t i = 0; i < s->count; i++) {
		if (s->seen[i] == number) return 1;
	}

	if (s->count < MAX_PHONES) s->seen[s->count++] = number;
	return 0;
}

/* is_link_target reports whether a run is the target of a tel: link whose label ends at label. */
static int is_link_target(const run *r, const uint8_t *label) {
	const uint8_t *colon = r->start - r->plus - 1;
	return r->start - label < 12 && *colon == ':' && is_word_of("tel ", colon - 3, colon);
}

/* has_phones reports whether padded prose has a phone number. If repeated is set, the number must occur twice, or be
 * disguised. */
static VECTORS int has_phones(phone_search *s, tk_bytes prose, int repeated) {
	const uint8_t *p = prose.p;
	const uint8_t *end = p + (prose.n < s->bytes ? prose.n : s->bytes);
	const uint8_t *last = p - BLOCK; /* the end of the last phone number */
	while (p < end && s->steps < MAX_STEPS) {
		uint32_t digits = digits_in(p);
		if (!digits) {
			p += BLOCK;
			continue;
		}

		s->steps += 2;
		p += __builtin_ctz(digits);
		digit first = digit_at(p);
		if (!first.size) {
			p++;
			continue;
		}

		run r = read_run(p, first, s);
		p = r.end;
		if (!is_phone(&r, s) || is_link_target(&r, last)) continue;
		if (!repeated || r.ornaments > 1 || was_seen(s, &r)) return 1;
		last = p;
	}
	return 0;
}

/* pushes_phone reports whether a post has a phone number in its title, the same one twice, or one in disguise. */
static int pushes_phone(const document *title, const document *text) {
	phone_search s = {.bytes = PHONE_BYTES};
	if (text->text.n >= LONG_TEXT) s = (phone_search){.steps = MAX_STEPS - LONG_TEXT_STEPS, .bytes = LONG_TEXT_BYTES};
	return has_phones(&s, title->prose, 0) || has_phones(&s, text->prose, 1);
}

#endif
