/* form.h: examines what a comment form receives beside the words: the website, the name, and traces of programs. */
#ifndef FORM_H
#define FORM_H

#include "document.h"

enum { MAX_WEBSITE = 2 << 10 }; /* bytes; a longer one is read as a part of the text */
enum { DEEP_PATH = 8 };         /* bytes after the host's slash from which a page is no home page */
enum { MIN_RANDOM = 6, MAX_PROBE = 40, MAX_NAME = 100 }; /* bytes */
enum { MAX_LINES = 40, LINE_BYTES = 2 << 10 };           /* that are searched for stray spaces */

static inline int is_upper(uint8_t c) { return c >= 'A' && c <= 'Z'; }
static inline int is_lower(uint8_t c) { return c >= 'a' && c <= 'z'; }

/* split_website removes the last line from a text, and returns it. Several words are no address, and stay. */
static tk_bytes split_website(tk_bytes *text) {
	uint32_t start = text->n;
	while (start > 0 && text->n - start < MAX_WEBSITE && !is_space(text->p[start - 1])) start--;
	if (start == 0 || text->p[start - 1] != '\n') return (tk_bytes){text->p, 0};

	tk_bytes website = {text->p + start, text->n - start};
	text->n = start - 1;
	return website;
}

/* skip_prefix removes a lowercase prefix, in any case, and reports whether it was there. */
static int skip_prefix(tk_bytes *b, const char *prefix) {
	uint32_t n = 0;
	for (; prefix[n]; n++) {
		if (n == b->n || (b->p[n] | 32) != (prefix[n] | 32)) return 0;
	}
	b->p += n;
	b->n -= n;
	return 1;
}

/* is_one_segment reports whether a path has no further slash before its query, except at its end. */
static int is_one_segment(tk_bytes path) {
	for (uint32_t i = 0; i + 1 < path.n && path.p[i + 1] != '?'; i++) {
		if (path.p[i] == '/') return 0;
	}
	return 1;
}

/* is_profile reports whether a link leads to a person's page on a social network or a code host. */
static int is_profile(const link_span *l) {
	static const char *const prefixes[] = {
		"about.me/", "behance.net/", "bitbucket.org/", "bsky.app/profile/", "codeberg.org/", "codepen.io/", "dev.to/",
		"dribbble.com/", "facebook.com/", "flickr.com/photos/", "github.com/", "gitlab.com/", "gravatar.com/",
		"instagram.com/", "keybase.io/", "linkedin.com/in/", "orcid.org/", "plus.google.com/", "reddit.com/user/",
		"twitter.com/", "x.com/", "youtube.com/c/", "youtube.com/channel/", "youtube.com/user/",
	};
	const uint8_t *domain = l->host_end;
	for (int dots = 0; domain > l->host; domain--) {
		if (domain[-1] == '.' && ++dots == 2) break;
	}

	for (uint32_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++) {
		tk_bytes whole = {l->host, (uint32_t)(l->end - l->host)};
		tk_bytes parent = {domain, (uint32_t)(l->end - domain)};
		if (skip_prefix(&whole, prefixes[i])) return is_one_segment(whole);
		if (skip_prefix(&parent, prefixes[i])) return is_one_segment(parent);
	}
	return 0;
}

/* is_deep reports whether a link leads to neither a home page nor a profile. */
static int is_deep(const link_span *l) {
	static const char *const personal[] = {"/@", "/~", "/about", "/index.htm", "/portfolio"};
	tk_bytes path = {l->host_end, (uint32_t)(l->end - l->host_end)};
	while (path.n && *path.p != '/' && *path.p != '?') { /* a port, or a host that is not ASCII */
		path.p++;
		path.n--;
	}
	if (path.n - (path.n && l->end[-1] == '/') <= DEEP_PATH) return 0;

	for (uint32_t i = 0; i < sizeof personal / sizeof *personal; i++) {
		if (skip_prefix(&path, personal[i])) return !is_one_segment(path);
	}
	return !is_profile(l);
}

/* is_link_label reports whether a name reads like the label of a link: it has three words of which the
 * last is not capitalized, or five words. "Ann @ A Blog About Roses" is a name. */
static int is_link_label(tk_bytes name) {
	uint32_t words = 1;
	int lowercase = 0;
	for (uint32_t i = 0; i + 1 < name.n && i < MAX_NAME; i++) {
		if (name.p[i] == '@' || name.p[i] == '(' || name.p[i] == '|') return 0;
		if (name.p[i] != ' ') continue;
		words++;
		lowercase = is_lower(name.p[i + 1]);
	}
	return words >= 5 || (words >= 3 && lowercase);
}

static int is_url(tk_bytes name) { return skip_prefix(&name, "http://") || skip_prefix(&name, "https://"); }

/* space_before returns the size of the space that precedes p, or 0. The WordPress plugin sends it as an en space, which
 * HTML preserves. */
static int space_before(const uint8_t *p) {
	if (p[-1] == ' ') return 1;
	return p[-1] == 0x82 && p[-2] == 0x80 && p[-3] == 0xe2 ? 3 : 0;
}

/* has_stray_breaks reports whether a padded text has the line breaks of spam programs, which follow a space: two in a
 * row, or, beside a website, one inside a sentence. */
static VECTORS int has_stray_breaks(const document *d, int has_website) {
	uint32_t lines = 0;
	for (uint32_t at = 0; at < d->text.n && at < LINE_BYTES && lines < MAX_LINES; at += BLOCK) {
		for (uint32_t m = is(load(d->text.p + at), '\n'); m; m &= m - 1, lines++) {
			const uint8_t *next = d->text.p + at + __builtin_ctz(m) + 1;
			const uint8_t *end = next - 1 - (next[-2] == '\r');
			const uint8_t *last = end - space_before(end) - 1;
			if (last + 1 == end || in_code(d, end)) continue;

			if (*last == '\n' && space_before(last - (last[-1] == '\r'))) return 1;
			int in_sentence = (is_lower(*last) || *last == 'I') && is_lower(*next) && !ends_with(next + 4, "http");
			if (has_website && in_sentence) return 1;
		}
	}
	return 0;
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
