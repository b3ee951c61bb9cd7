/* website.h: tells personal websites and names from those that advertise. */
#ifndef WEBSITE_H
#define WEBSITE_H

#include "document.h"

enum { MAX_WEBSITE = 2 << 10 };           /* bytes; a longer one is read as a part of the text */
enum { MAX_NAME = 100 };                  /* bytes that are read of a name */
enum { HOME_PATH = 8, SHORT_PATH = 32 };  /* the most characters in such a path */
enum { SHORT_SEGMENTS = 3, SHORT_HYPHENS = 2, SHORT_DIGITS = 4 }; /* the most of each in a short path */

typedef enum { PERSONAL_PAGE, SHORT_LINK, DEEP_LINK } website_kind;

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

/* last_scheme skips the first of two schemes, which a form has added, as in "http://https://kim.example". */
static tk_bytes last_scheme(tk_bytes website) {
	tk_bytes rest = website;
	if (!skip_prefix(&rest, "http://") && !skip_prefix(&rest, "https://")) return website;

	uint32_t n = 0;
	while (n < rest.n && is_letter(rest.p[n])) n++;
	return n && n + 2 < rest.n && rest.p[n] == ':' && rest.p[n + 1] == '/' && rest.p[n + 2] == '/' ? rest : website;
}

/* is_one_segment reports whether a path has no further slash before its query, except at its end or in "/about". */
static int is_one_segment(tk_bytes path) {
	for (uint32_t i = 0; i + 1 < path.n && path.p[i + 1] != '?'; i++) {
		if (path.p[i] == '/') return tk_is((tk_bytes){path.p + i, path.n - i}, "/about");
	}
	return 1;
}

/* is_profile_path reports whether a link consists of a prefix and one more segment. A final "*" in the prefix stands
 * for another segment. */
static int is_profile_path(tk_bytes link, const char *prefix) {
	for (; *prefix && *prefix != '*'; prefix++, link.p++, link.n--) {
		if (link.n == 0 || (*link.p | 32) != (*prefix | 32)) return 0;
	}
	for (int skipping = *prefix == '*'; skipping && link.n > 0; link.p++, link.n--) skipping = *link.p != '/';
	return is_one_segment(link);
}

/* is_profile reports whether a link leads to a person's page on a social network, a code host or an OpenID
 * provider. */
static int is_profile(const link_span *l) {
	static const char *const prefixes[] = {
		"about.me/", "ameblo.jp/", "behance.net/", "bitbucket.org/", "blog.csdn.net/", "blog.naver.com/",
		"blogger.com/profile/", "bsky.app/profile/", "cnblogs.com/", "codeberg.org/", "codepen.io/", "dev.to/",
		"dribbble.com/", "facebook.com/", "facebook.com/app_scoped_user_id/", "facebook.com/people/*",
		"flickr.com/photos/", "github.com/", "gitlab.com/", "goodreads.com/user/show/",
		"google.com/accounts/o8/", "google.com/profiles/", "gravatar.com/", "habr.com/en/users/",
		"habr.com/ru/users/", "instagram.com/", "keybase.io/", "linkedin.com/in/", "me.yahoo.com/a/",
		"ok.ru/profile/", "orcid.org/", "plus.google.com/", "plus.google.com/u/0/", "qiita.com/", "reddit.com/user/",
		"researchgate.net/profile/", "scholar.google.com/", "space.bilibili.com/", "steamcommunity.com/id/",
		"steamcommunity.com/profiles/", "strava.com/athletes/", "t.me/", "twitter.com/",
		"twitter.com/#!/", "vk.com/", "weibo.com/", "weibo.com/u/", "x.com/", "youtube.com/c/",
		"youtube.com/channel/", "youtube.com/user/", "zenn.dev/", "zhihu.com/people/",
	};
	const uint8_t *domain = l->host_end;
	for (int dots = 0; domain > l->host; domain--) {
		if (domain[-1] == '.' && ++dots == 2) break;
	}

	for (uint32_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++) {
		tk_bytes whole = {l->host, (uint32_t)(l->end - l->host)};
		tk_bytes parent = {domain, (uint32_t)(l->end - domain)};
		if (is_profile_path(whole, prefixes[i]) || is_profile_path(parent, prefixes[i])) return 1;
	}
	return 0;
}

static tk_bytes bytes_from(tk_bytes b, uint32_t start) { return (tk_bytes){b.p + start, b.n - start}; }

static int has_prefix(tk_bytes b, const char *prefix) { return skip_prefix(&b, prefix); }

/* path_of returns a link's path and query, without a fragment, a final slash, or final parameters that only give the
 * visitor's origin or language. */
static tk_bytes path_of(const link_span *l) {
	const uint8_t *start = l->host_end;
	while (start < l->end && *start != '/' && *start != '?') start++; /* a port, or a host that is not ASCII */

	tk_bytes path = {start, 0};
	while (start + path.n < l->end && start[path.n] != '#') path.n++;
	for (uint32_t i = path.n; i > 0; i--) {
		if (start[i - 1] != '?' && start[i - 1] != '&') continue;
		tk_bytes parameter = bytes_from(path, i);
		if (!has_prefix(parameter, "utm_") && !has_prefix(parameter, "lang=") && !has_prefix(parameter, "hl=")) break;
		path.n = i - 1;
	}
	path.n -= path.n && start[path.n - 1] == '/';
	return path;
}

typedef struct { uint32_t characters, segments, hyphens, digits, queries; } path_shape;

static uint8_t hex_value(uint8_t c) { return (c & 15) + (is_digit(c) ? 0 : 9); }

/* shape_of measures a path, which may be percent-encoded. */
static path_shape shape_of(tk_bytes path) {
	path_shape s = {0};
	for (uint32_t i = 0; i < path.n && s.characters <= SHORT_PATH; i++) {
		uint8_t c = path.p[i];
		if (c == '%' && i + 2 < path.n) {
			c = (uint8_t)(hex_value(path.p[i + 1]) << 4 | hex_value(path.p[i + 2]));
			i += 2;
		}
		s.characters += (c & 0xc0) != 0x80;
		s.segments += c == '/';
		s.hyphens += c == '-' || c == '_';
		s.digits += is_digit(c);
		s.queries += c == '?';
	}
	return s;
}

/* mentions_name reports whether a path contains a capitalized word of a name, of at least three letters. */
static int mentions_name(tk_bytes path, tk_bytes name) {
	for (uint32_t start = 0; start < name.n && start < MAX_NAME; start++) {
		if (!is_upper(name.p[start])) continue;
		char word[SHORT_PATH + 1] = {0};
		uint32_t n = 0;
		while (n < SHORT_PATH && start < name.n && is_letter(name.p[start])) word[n++] = (char)name.p[start++];

		for (uint32_t i = 0; n >= 3 && i < path.n; i++) {
			if (has_prefix(bytes_from(path, i), word)) return 1;
		}
	}
	return 0;
}

static website_kind classify_website(const link_span *l, tk_bytes name) {
	static const char *const personal[] = {"/@", "/~", "/about", "/index.htm", "/people/", "/portfolio", "/staff/"};
	tk_bytes path = path_of(l);
	path_shape s = shape_of(path);
	if (s.characters <= HOME_PATH || is_profile(l)) return PERSONAL_PAGE;

	for (uint32_t i = 0; i < sizeof personal / sizeof *personal; i++) {
		tk_bytes rest = path;
		if (skip_prefix(&rest, personal[i]) && is_one_segment(rest)) return PERSONAL_PAGE;
	}
	int embeds_url = l->end[0] == ':' && l->end[1] == '/';
	if (embeds_url || s.queries || s.characters > SHORT_PATH || s.segments > SHORT_SEGMENTS ||
	    s.hyphens > SHORT_HYPHENS || s.digits > SHORT_DIGITS)
		return DEEP_LINK;

	/* Keywords in a name recur in the path too, but with hyphens. */
	return !s.hyphens && mentions_name(path, name) ? PERSONAL_PAGE : SHORT_LINK;
}

/* starts_with_particle reports whether a text starts with a word that joins the parts of a name. */
static int starts_with_particle(tk_bytes text) {
	static const char *const particles[] = {
		"al ", "ben ", "bin ", "binti ", "da ", "das ", "de ", "del ", "della ", "den ", "der ", "di ", "do ", "dos ",
		"du ", "e ", "el ", "la ", "las ", "le ", "los ", "ten ", "ter ", "van ", "von ", "y ", "zu ",
	};
	for (uint32_t i = 0; i < sizeof particles / sizeof *particles; i++) {
		if (has_prefix(text, particles[i])) return 1;
	}
	return 0;
}

/* precedes_word reports whether byte i of a name is the space before a word that is no particle or initial. Two more
 * bytes must follow. */
static int precedes_word(tk_bytes name, uint32_t i) {
	return name.p[i] == ' ' && name.p[i + 2] != '.' && !starts_with_particle(bytes_from(name, i + 1));
}

/* is_link_label reports whether a name reads like the label of a link: beside particles and initials, it has three
 * words of which the last is not capitalized, or five words. "Ann @ A Blog About Roses" is a name. */
static int is_link_label(tk_bytes name) {
	uint32_t words = 1;
	int lowercase = 0;
	for (uint32_t i = 0; i + 2 < name.n && i < MAX_NAME; i++) {
		if (name.p[i] == '@' || name.p[i] == '(' || name.p[i] == '|') return 0;
		if (!precedes_word(name, i)) continue;
		words++;
		lowercase = is_lower(name.p[i + 1]);
	}
	return words >= 5 || (words >= 3 && lowercase);
}

/* is_plain_name reports whether a name is one word, or two that are capitalized, and no domain. */
static int is_plain_name(tk_bytes name) {
	uint32_t words = 1;
	for (uint32_t i = 0; i + 2 < name.n && i < MAX_NAME; i++) {
		if (name.p[i] == '.' && is_lower(name.p[i + 1])) return 0;
		if (!precedes_word(name, i)) continue;
		if (++words > 2 || is_lower(name.p[i + 1])) return 0;
	}
	return 1;
}

static int is_url(tk_bytes name) { return skip_prefix(&name, "http://") || skip_prefix(&name, "https://"); }

#endif
