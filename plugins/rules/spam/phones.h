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
	MAX_PHONES = 8,        /* different numbers that are remembered */
	MAX_GAP = 4,           /* symbols between two digits */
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
	uint32_t count, steps;
} phone_search;

/* digit_of also reads the letters that stand in for 0 and 1. It returns -1 for other characters. */
static inline int digit_of(uint8_t c) {
	if (is_digit(c)) return c - '0';
	if ((c | 32) == 'o') return 0;
	return c == 'l' || c == 'I' ? 1 : -1;
}

/* is_numeral reports whether the character at p is a digit, or stands in for one outside a word. */
static int is_numeral(const uint8_t *p) {
	if (is_digit(*p)) return 1;
	if (digit_of(*p) < 0) return 0;

	for (int n = 0; n < 4 && is_letter(*p); n++, p++) {
		if (digit_of(*p) < 0) return 0;
	}
	return !is_letter(*p);
}

/* symbol_size returns the bytes of the character at p, or 0 if it is a letter or ends a line or the text. */
static inline uint32_t symbol_size(const uint8_t *p) {
	if (*p < 0x80) return *p >= ' ' && !is_letter(*p) && !is_digit(*p);
	if (*p == 0xc2 || (*p == 0xc3 && p[1] == 0x97)) return 2; /* such as · and × */
	if (*p == 0xe2 || *p == 0xef || (*p == 0xe3 && p[1] == 0x80)) return 3;
	if (*p == 0xe3 && p[1] == 0x83 && p[2] >= 0xbb) return 3; /* ・ and ー */
	return *p == 0xf0 && p[1] == 0x9f ? 4 : 0;
}

/* is_modifier reports whether p is at a variation selector, a joiner or a keycap, which belong to the symbol before. */
static inline int is_modifier(const uint8_t *p) {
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

/* read_run reads the run that starts with the digit at p. */
static run read_run(const uint8_t *p, phone_search *s) {
	run r = {.start = p, .plus = p[-1] == '+' || (p[-2] == '+' && (p[-1] == '(' || p[-1] == '['))};
	for (;;) {
		if (r.count < MAX_DIGITS) r.digits[r.count] = (uint8_t)digit_of(*p);
		r.count++;
		r.ornaments += !is_digit(*p);
		r.end = ++p;

		uint32_t symbols = 0;
		int ornament = 0;
		for (uint32_t size; symbols <= MAX_GAP && ++s->steps < MAX_STEPS && (size = symbol_size(p)); p += size) {
			symbols += !is_modifier(p);
			ornament |= is_ornament(p);
		}
		if (symbols > MAX_GAP || s->steps >= MAX_STEPS || !is_numeral(p)) return r;
		if (p == r.end) continue;

		int spaced = p[-1] == ' ' || *r.end == ' ';
		if (is_complete(&r) && p > r.end + spaced && !r.spaces) return r;
		if (spaced && r.count >= NATIONAL && (!is_digit(*p) || (!r.spaces && !r.plus))) return r; /* as in "… 24/7" */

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

/* is_phone reports whether a run has the shape of a phone number. It must start with +, or be North American, Indian or
 * a national number with a leading 0. Dates, times, addresses, versions, amounts and lists do not. */
static int is_phone(const run *r) {
	if (r->count < NATIONAL || r->count > MAX_DIGITS || is_letter(r->start[-1])) return 0;
	if (is_letter(*r->end) && !r->breaks) return 0;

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

	int indian = d[0] > 5 && (prefix == 0 || (prefix == 2 && r->digits[0] == 9 && r->digits[1] == 1));
	if (r->ornaments > 1) return american || indian;
	if (indian) return !breaks || r->breaks >> prefix >> 1 == 1 << 4; /* as 5 and 5 digits */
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

/* has_phones reports whether padded prose has a phone number. If repeated is set, the number must occur twice, or be
 * disguised. */
static VECTORS int has_phones(phone_search *s, tk_bytes prose, int repeated) {
	const uint8_t *p = prose.p;
	const uint8_t *end = p + (prose.n < PHONE_BYTES ? prose.n : PHONE_BYTES);
	while (p < end && s->steps < MAX_STEPS) {
		uint32_t digits = from(load(p), '0', 10);
		if (!digits) {
			p += BLOCK;
			continue;
		}

		s->steps += 2;
		run r = read_run(p + __builtin_ctz(digits), s);
		if (is_phone(&r) && (!repeated || r.ornaments > 1 || was_seen(s, &r))) return 1;
		p = r.end;
	}
	return 0;
}

/* pushes_phone reports whether a post has a phone number in its title, the same one twice, or one in disguise. */
static int pushes_phone(const document *title, const document *text) {
	phone_search s = {.steps = text->text.n < LONG_TEXT ? 0 : MAX_STEPS - LONG_TEXT_STEPS};
	return has_phones(&s, title->prose, 0) || has_phones(&s, text->prose, 1);
}

#endif
