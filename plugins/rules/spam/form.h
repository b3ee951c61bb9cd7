/* form.h: finds the traces of programs that fill in comment forms. */
#ifndef FORM_H
#define FORM_H

#include "document.h"
#include "website.h"

enum { MIN_RANDOM = 6, MAX_PROBE = 40 };       /* bytes */
enum { MAX_LINES = 40, LINE_BYTES = 2 << 10 }; /* that are searched for stray spaces */
enum { WRAPPED_LINE = 82 };                    /* the most bytes in a line that an editor has wrapped */

/* Spam programs put a space before their line breaks. People sometimes do, too. */
typedef struct {
	uint32_t count;
	uint32_t doubled;     /* two such breaks in a row */
	uint32_t in_sentence; /* between lowercase words */
	int has_long_line;    /* so wrapping does not explain them */
} stray_summary;

/* space_before returns the size of the space that precedes p, or 0. The WordPress plugin sends it as an en space, which
 * HTML preserves. */
static int space_before(const uint8_t *p) {
	if (p[-1] == ' ') return 1;
	return p[-1] == 0x82 && p[-2] == 0x80 && p[-3] == 0xe2 ? 3 : 0;
}

/* find_stray_breaks examines the line breaks of a padded text. */
static VECTORS stray_summary find_stray_breaks(const document *d) {
	stray_summary found = {0};
	const uint8_t *line = d->text.p;
	uint32_t lines = 0;
	for (uint32_t at = 0; at < d->text.n && at < LINE_BYTES && lines < MAX_LINES; at += BLOCK) {
		for (uint32_t m = is(load(d->text.p + at), '\n'); m; m &= m - 1, lines++) {
			const uint8_t *next = d->text.p + at + __builtin_ctz(m) + 1;
			const uint8_t *end = next - 1 - (next[-2] == '\r');
			const uint8_t *last = end - space_before(end) - 1;
			found.has_long_line |= next - line > WRAPPED_LINE;
			line = next;
			if (last + 1 == end || in_code(d, end)) continue;

			found.count++;
			found.doubled += *last == '\n' && space_before(last - (last[-1] == '\r'));
			found.in_sentence += (is_lower(*last) || *last == 'I') && is_lower(*next) && !ends_with(next + 4, "http");
		}
	}
	found.has_long_line |= d->text.n <= LINE_BYTES && d->text.p + d->text.n - line > WRAPPED_LINE;
	return found;
}

/* randomness is 0 unless a text is one word in mixed case that is no hexadecimal number. It then counts the capitals
 * that follow the first letter and start no syllable, as those of "getElementById" do. */
static uint32_t randomness(tk_bytes word) {
	if (word.n < MIN_RANDOM || word.n > MAX_PROBE) return 0;

	uint32_t capitals = 0;
	int lowercase = 0;
	int beyond_hex = 0;
	for (uint32_t i = 0; i < word.n; i++) {
		uint8_t c = word.p[i];
		if (!is_letter(c)) return 0;
		lowercase |= is_lower(c);
		beyond_hex |= (c | 32) > 'f';
		int syllable = i + 2 < word.n && is_lower(word.p[i + 1]) && is_lower(word.p[i + 2]);
		capitals += i > 0 && is_upper(c) && !syllable;
	}
	return lowercase && beyond_hex ? capitals : 0;
}

/* case_changes counts the capitals that follow a lowercase letter. */
static uint32_t case_changes(tk_bytes word) {
	uint32_t n = 0;
	for (uint32_t i = 1; i < word.n; i++) n += is_lower(word.p[i - 1]) && is_upper(word.p[i]);
	return n;
}

/* adds_surname reports whether a text is a name followed by one capitalized word. */
static int adds_surname(tk_bytes text, tk_bytes name) {
	if (name.n < 2 || text.n < name.n + 3 || !is_upper(name.p[0])) return 0;
	for (uint32_t i = 0; i < name.n; i++) {
		if (text.p[i] != name.p[i] || !is_letter(name.p[i])) return 0;
	}
	for (uint32_t i = name.n + 1; i < text.n; i++) {
		if (!is_letter(text.p[i])) return 0;
	}
	return text.p[name.n] == ' ' && is_upper(text.p[name.n + 1]);
}

static int is_same(tk_bytes a, tk_bytes b) {
	uint32_t i = 0;
	while (i < a.n && i < b.n && a.p[i] == b.p[i]) i++;
	return i == a.n && i == b.n;
}

/* is_probe reports whether a comment is a program's test of the form. Neither the name nor the text suffices alone, and
 * a reply may answer a question about its author's name. */
static int is_probe(tk_bytes frame, tk_bytes text) {
	enum { COMMENT = 2 };
	if (text.n > MAX_PROBE || tk_number(frame, TK_KIND) != COMMENT) return 0;

	tk_bytes name = tk_value(frame, TK_AUTHOR_NAME);
	while (text.n && is_space(text.p[text.n - 1])) text.n--;
	if (adds_surname(text, name)) return !tk_value(frame, TK_PARENT).n;

	return randomness(text) >= 2 && randomness(name) >= 2 && case_changes(text) + case_changes(name) >= 4 &&
	       !is_same(text, name);
}

#endif
