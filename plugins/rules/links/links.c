/* links: looks at where links lead.
 *
 * Signals: domains of the configuration, shorteners among them; addresses that imitate a known one with letters or digits
 * that look alike (paypa1.com); domains that are written in another script's letters but look as if they were not; many
 * links. See README.md.
 */
#pragma clang attribute push(__attribute__((target("simd128"))), apply_to = function)

#include <wasm_simd128.h>

#include "../category.h"
#include "../staff.h"

enum { CODE_DOMAIN = 1, CODE_IMITATION, CODE_HOMOGLYPH, CODE_MANY };
enum { REFUSED_NUMBER = REFUSED_OWN, REFUSED_ADDRESS };
enum { ADDRESSES = 64, ADDRESS = 64 };
enum {
	NAME = 256,        /* bytes; no domain has more */
	LABEL = 65,        /* of its last part, with the dot before it */
	USER = 128,        /* bytes of a URL's user name and password that are skipped */
	NAMES = 200,       /* URLs and names with a dot that are examined in a text */
	LINKS = 24,        /* of which it is noticed whom they imitate */
	DISGUISED = 20000, /* bytes of a text in which disguises are looked for */
};

static const char imitation_detail[] = "It contains an address that imitates another one.";
static const char homoglyph_detail[] = "It contains an address with look-alike letters.";
static const char many_detail[] = "It contains many links.";

/* The settings. */
static struct { char plain[ADDRESS], alike[2 * ADDRESS]; uint32_t plain_n, alike_n; } imitated[ADDRESSES];
static uint32_t imitated_count;
static uint32_t imitation = TK_HOLD, homoglyph = TK_HOLD, many = TK_HOLD;
static int32_t max_links = 5; /* 0: any number */

/* alike writes a name as it looks: what the skeleton of UTS #39 does to ASCII (0 and o, 1 and l, m and rn), so that names can
 * be compared whether they went through it or not. Returns the length, 0 if it does not fit. */
static uint32_t alike(char *to, uint32_t cap, tk_bytes s) {
	uint32_t n = 0;
	for (uint32_t i = 0; i < s.n; i++) {
		uint8_t c = s.p[i];
		if (n + 2 >= cap) return 0;
		if (c >= 'A' && c <= 'Z') c += 32;
		if (c == 'm') {
			to[n++] = 'r';
			c = 'n';
		}
		to[n++] = (char)(c == '0' ? 'o' : c == '1' || c == '|' ? 'l' : c);
	}
	to[n] = 0;
	return n;
}

static void learn_endings(void);

static int32_t tk_init_rule(tk_bytes config) {
	learn_endings();
	int32_t fault = read_categories(config);
	if (fault) return fault;
	if (!read_action(tk_json_get(config, "imitation"), &imitation) || !read_action(tk_json_get(config, "homoglyphs"), &homoglyph) ||
	    !read_action(tk_json_get(config, "many"), &many))
		return REFUSED_ACTION;
	if (!tk_json_int(config, "max_links", 0, 1000, &max_links) || !read_staff(config)) return REFUSED_NUMBER;
	tk_bytes list = tk_json_get(config, "imitated"), key, json;
	for (uint32_t at = 0; tk_json_next(list, &at, &key, &json); imitated_count++) {
		if (imitated_count == ADDRESSES) return REFUSED_ADDRESS;
		tk_bytes name = tk_json_text(json);
		imitated[imitated_count].alike_n = alike(imitated[imitated_count].alike, 2 * ADDRESS, name);
		if (!tk_json_copy(imitated[imitated_count].plain, ADDRESS, json) || !imitated[imitated_count].alike_n) return REFUSED_ADDRESS;
		imitated[imitated_count].plain_n = tk_strlen(imitated[imitated_count].plain);
	}
	return 0;
}

/* ---- domains in a text, which is looked at in blocks ---- */

enum { BLOCK = 16 };

static inline v128_t among(v128_t v, char from, char n) { return wasm_u8x16_lt(wasm_i8x16_sub(v, wasm_i8x16_splat(from)), wasm_i8x16_splat(n)); }

static inline v128_t equals(const uint8_t *p, char c) { return wasm_i8x16_eq(wasm_v128_load(p), wasm_i8x16_splat(c)); }

/* others tells which bytes of a block no domain has: it is made of letters, digits, dashes, dots, and of other scripts. */
static inline uint32_t others(const uint8_t *p) {
	v128_t v = wasm_v128_load(p), own = wasm_v128_or(among(v, '-', 2), among(v, '0', 10));
	own = wasm_v128_or(own, among(wasm_v128_or(v, wasm_i8x16_const_splat(32)), 'a', 26));
	return ~wasm_i8x16_bitmask(wasm_v128_or(own, v)) & 0xffff;
}

/* next_mark returns the position of the next dot or "://" that has no space beside it, or the end. */
static uint32_t next_mark(tk_bytes t, uint32_t at) {
	const v128_t space = wasm_i8x16_const_splat(' ');
	for (; at < t.n; at += BLOCK) {
		v128_t dots = equals(t.p + at, '.');
		v128_t colons = equals(t.p + at, ':');
		if (!wasm_v128_any_true(wasm_v128_or(dots, colons))) continue;
		v128_t schemes = wasm_v128_and(colons, wasm_v128_and(equals(t.p + at + 1, '/'), equals(t.p + at + 2, '/')));
		v128_t beside = wasm_v128_and(wasm_u8x16_gt(wasm_v128_load(t.p + at - 1), space), wasm_u8x16_gt(wasm_v128_load(t.p + at + 1), space));
		uint32_t found = wasm_i8x16_bitmask(wasm_v128_and(beside, wasm_v128_or(dots, schemes)));
		if (found) return at + (uint32_t)__builtin_ctz(found);
	}
	return t.n;
}

/* begin returns where the name begins that goes on at a place, not before another one and not much before. */
static uint32_t begin(tk_bytes t, uint32_t floor, uint32_t at) {
	if (at - floor > NAME) floor = at - NAME;
	while (at > floor) {
		uint32_t found = others(t.p + at - BLOCK);
		if (found) {
			at -= (uint32_t)__builtin_clz(found) - BLOCK;
			break;
		}
		at -= BLOCK;
	}
	return (int32_t)at > (int32_t)floor ? at : floor;
}

/* end returns where a name ends that goes on at a place, at most some bytes behind it. */
static uint32_t end(tk_bytes t, uint32_t at) {
	uint32_t most = t.n - at > NAME ? at + NAME : t.n;
	for (; at < most; at += BLOCK) {
		uint32_t found = others(t.p + at);
		if (found) {
			at += (uint32_t)__builtin_ctz(found);
			break;
		}
	}
	return at < most ? at : most;
}

/* skip_user returns where the host begins in a URL's authority, which may start with "user:password@". */
static uint32_t skip_user(tk_bytes t, uint32_t authority) {
	uint32_t host = authority;
	for (uint32_t at = end(t, authority); at < t.n && at - authority < USER; at++) {
		uint8_t c = t.p[at];
		if (c <= '#' || c == '/' || c == '?' || c == '<' || c == '>' || c == '\\') break;
		if (c == '@') host = at + 1;
	}
	return host;
}

/* next_name returns the host of the next URL, or the name around the next dot, without outer dots. The name may be
 * empty, and its pointer is null at the end of the text. A very long name is returned in parts. */
static tk_bytes next_name(tk_bytes t, uint32_t *at, int *is_url) {
	uint32_t mark = next_mark(t, *at);
	if (mark >= t.n) return (tk_bytes){0, 0};

	int has_scheme = t.p[mark] == ':' && mark + 3 <= t.n;
	uint32_t from = has_scheme ? skip_user(t, mark + 3) : begin(t, *at, mark);
	uint32_t to = end(t, has_scheme ? from : mark);
	*is_url = has_scheme && (from < to || t.p[from] == '['); /* a bracket opens an IPv6 address */
	*at = to;
	while (from < to && t.p[from] == '.') from++;
	while (from < to && t.p[to - 1] == '.') to--;
	return (tk_bytes){t.p + from, to - from};
}

static int ascii(tk_bytes b) {
	for (uint32_t i = 0; i < b.n; i += BLOCK) {
		uint32_t high = wasm_i8x16_bitmask(wasm_v128_load(b.p + i));
		if (b.n - i < BLOCK ? high & ((1u << (b.n - i)) - 1) : high) return 0;
	}
	return 1;
}

/* The endings that make a link of a name without a scheme, as in internal/text/links. Ambiguous ones need a slash after
 * them or a hyphen in the name. Those from "app" to "club" are ambiguous there, but common in imitations. */
static const char common_endings[] = "com net org info biz co io tv tk ru uk de fr es nl eu ca au br pl xyz cn jp ch "
	"cz ua рф bet casino vip app dev shop site online top club ";
static const char ambiguous_endings[] = "me be us it in ly to gl at cc gg se no link live win store pro example ";

/* The skeletons of Cyrillic endings that look like ASCII: рус, орг, срб and бг. */
static const char cyrillic_endings[] = "pyc opr cp6 6r ";

typedef enum { UNLISTED, COMMON, AMBIGUOUS, CYRILLIC } ending_kind;

/* A hash table of the endings as they look, with linear probing. */
enum { PLACES = 128 };
static struct { uint64_t letters; ending_kind kind; } places[PLACES];

static uint32_t place_of(uint64_t letters) {
	uint32_t k = (uint32_t)(letters * 0x9e3779b97f4a7c15 >> 57);
	while (places[k].letters && places[k].letters != letters) k = (k + 1) % PLACES;
	return k;
}

/* letters_of packs an ending as it looks into a number, which is 0 if the ending is too long. */
static uint64_t letters_of(tk_bytes ending) {
	uint64_t letters[2] = {0, 0};
	return ending.n <= 8 && alike((char *)letters, sizeof letters, ending) && !letters[1] ? letters[0] : 0;
}

static void add_endings(const char *list, ending_kind kind) {
	while (*list) {
		uint32_t n = 0;
		while (list[n] != ' ') n++;
		uint64_t letters = letters_of((tk_bytes){(const uint8_t *)list, n});
		uint32_t k = place_of(letters);
		places[k].letters = letters;
		places[k].kind = kind;
		list += n + 1;
	}
}

static void learn_endings(void) {
	add_endings(common_endings, COMMON);
	add_endings(ambiguous_endings, AMBIGUOUS);
	add_endings(cyrillic_endings, CYRILLIC);
}

/* ending_of returns what follows a name's last dot. It is empty if there is no such label. */
static tk_bytes ending_of(tk_bytes name) {
	uint32_t dot = name.n;
	uint32_t least = name.n > LABEL ? name.n - LABEL : 0;
	while (dot > least && name.p[dot - 1] != '.') dot--;
	return (tk_bytes){name.p + dot, dot < 2 || dot == least ? 0 : name.n - dot};
}

static ending_kind kind_of(tk_bytes ending) { return places[place_of(letters_of(ending))].kind; }

static int has_latin_ending(tk_bytes name) {
	tk_bytes ending = ending_of(name);
	return ending.n && kind_of(ending) != CYRILLIC;
}

static int has_hyphen(tk_bytes name) {
	for (uint32_t i = 1; i < name.n; i += BLOCK) {
		uint32_t found = wasm_i8x16_bitmask(equals(name.p + i, '-'));
		if (found) return i + (uint32_t)__builtin_ctz(found) < name.n;
	}
	return 0;
}

/* trim_name removes a leading quotation mark or dash, and cuts a name where an ASCII ending runs into punctuation or a
 * script without spaces. Such marks have ASCII skeletons, and would otherwise count as homoglyphs. */
static tk_bytes trim_name(tk_bytes name) {
	if (ascii(name)) return name;
	if (name.n > 3 && name.p[0] == 0xe2 && name.p[1] == 0x80) name = (tk_bytes){name.p + 3, name.n - 3};

	tk_bytes ending = ending_of(name);
	uint32_t n = 0;
	while (n < ending.n && ending.p[n] < 0x80) n++;
	if (n >= 2 && n < ending.n && ending.p[n] >= 0xe2) name.n -= ending.n - n; /* from U+2000 on */
	return name;
}

/* is_domain reports whether a name without a scheme is a link: by the look of its ending, or by a leading "www.". */
static int is_domain(tk_bytes name) {
	tk_bytes ending = ending_of(name);
	if (!ending.n) return 0;

	ending_kind kind = kind_of(ending);
	if (kind == COMMON || (kind == AMBIGUOUS && (name.p[name.n] == '/' || has_hyphen(name)))) return 1;

	const uint8_t *p = name.p;
	return ending.p > p + 4 && (p[0] | 32) == 'w' && (p[1] | 32) == 'w' && (p[2] | 32) == 'w' && p[3] == '.';
}

/* below reports whether a name is a domain or lies below it. */
static int below(tk_bytes name, const char *domain, uint32_t n) {
	return name.n >= n && name.p[name.n - n] == (uint8_t)domain[0] && tk_is((tk_bytes){name.p + name.n - n, n}, domain) &&
	       (name.n == n || name.p[name.n - n - 1] == '.');
}

/* What was counted in one form of a text. */
typedef struct { int32_t links, plain; int32_t imitated[ADDRESSES]; } survey;

/* count surveys a text. In the folded form the imitated addresses are those that are written out; in the skeleton, where
 * looks is set, those that look like them, the real ones included. plain are the domains in ASCII. */
static void count(tk_bytes text, int looks, survey *s) {
	char tail[4 * ADDRESS + 2];
	tk_bytes found;
	int is_url = 0;
	int32_t names = 0, most = max_links < NAMES ? NAMES : max_links + 1;
	for (uint32_t at = 0; names < most && (found = next_name(text, &at, &is_url)).p; names++) {
		found = trim_name(found);
		if (!is_url && !is_domain(found)) continue;
		s->links++;
		s->plain += ascii(found) && (!is_url || has_latin_ending(found));
		if (s->links > LINKS) continue;
		if (found.n > 2 * ADDRESS) found = (tk_bytes){found.p + found.n - 2 * ADDRESS, 2 * ADDRESS}; /* no imitated address is longer */
		if (looks) found = (tk_bytes){(const uint8_t *)tail, alike(tail, sizeof tail, found)};
		for (uint32_t i = 0; i < imitated_count; i++)
			s->imitated[i] += looks ? below(found, imitated[i].alike, imitated[i].alike_n) : below(found, imitated[i].plain, imitated[i].plain_n);
	}
}

/* The forms of a text, with a space before and behind it, where blocks of bytes reach. */
enum { ROOM = 1 << 17, BESIDE = 32 };
static uint8_t folded[BESIDE + ROOM + BESIDE], skeleton[BESIDE + ROOM + BESIDE];

static tk_bytes form(int32_t which, int32_t field, uint8_t *to) {
	int32_t n = tk_norm(which, field, to + BESIDE, ROOM);
	if (n < 0 || n > ROOM) n = 0;
	__builtin_memset(to + BESIDE + n, 0, BESIDE);
	return (tk_bytes){to + BESIDE, (uint32_t)n};
}

/* plain_forms writes both forms of a text in ASCII, as the host would, which is dearer. Returns 0 if it is another text. */
static int plain_forms(tk_bytes t) {
	v128_t all = wasm_i8x16_const_splat(0);
	if (t.n > sizeof tk_input / 2) return 0;
	for (uint32_t i = 0; i < t.n; i += 16) {
		v128_t c = wasm_v128_load(t.p + i), capital = wasm_u8x16_lt(wasm_i8x16_sub(c, wasm_i8x16_const_splat('A')), wasm_i8x16_const_splat(26));
		v128_t small = wasm_v128_or(c, wasm_v128_and(capital, wasm_i8x16_const_splat(32)));
		if (t.n - i >= 16) all = wasm_v128_or(all, c);
		else for (uint32_t k = i; k < t.n; k++) if (t.p[k] >= 0x80) return 0;
		wasm_v128_store(folded + BESIDE + i, small);
		wasm_v128_store(skeleton + BESIDE + i, wasm_v128_bitselect(wasm_i8x16_const_splat('l'), small, wasm_i8x16_eq(c, wasm_i8x16_const_splat('I'))));
	}
	__builtin_memset(folded + BESIDE + t.n, 0, BESIDE);
	__builtin_memset(skeleton + BESIDE + t.n, 0, BESIDE);
	return wasm_i8x16_bitmask(all) == 0;
}

/* What is wrong with the links of an item. */
typedef struct { int imitation, homoglyph; int32_t links; } finding;

/* look surveys a field as it is written and as it looks. What looks like more than is written is a disguise. For a very long text the host would
 * take too much to say how it looks: there links are only counted. */
static void look(tk_bytes text, int32_t field, finding *f) {
	survey written = {0}, looks = {0};
	if (plain_forms(text)) {
		count((tk_bytes){folded + BESIDE, text.n}, 0, &written);
		count((tk_bytes){skeleton + BESIDE, text.n}, 1, &looks);
	} else if (text.n <= DISGUISED) {
		count(form(TK_FOLDED, field, folded), 0, &written);
		count(form(TK_SKELETON, field, skeleton), 1, &looks);
	} else {
		count(text, 0, &written);
	}
	for (uint32_t i = 0; i < imitated_count; i++) f->imitation |= looks.imitated[i] > written.imitated[i];
	f->homoglyph |= looks.plain > written.plain;
	f->links += written.links > looks.links ? written.links : looks.links;
}

/* ---- the verdict ---- */

typedef struct { uint32_t action, code; const char *detail; } answer;

static void note(answer *a, const char *label, uint32_t action, uint32_t code, const char *detail) {
	if (label[0]) tk_add_label(label, 10000);
	if (action <= a->action) return;
	*a = (answer){action, code, detail};
}

static uint64_t tk_eval_rule(tk_bytes frame) {
	if (passes(frame)) return TK_OK;
	answer a = {TK_NONE, 0, ""};
	finding f = {0, 0, 0};
	const category *c = hit_category();
	if (c) note(&a, "", c->action, CODE_DOMAIN, c->detail[0] ? c->detail : "It links to a blocked address.");
	look(tk_value(frame, TK_TEXT), TK_TEXT, &f);
	if (tk_value(frame, TK_TITLE).n) look(tk_value(frame, TK_TITLE), TK_TITLE, &f);
	if (f.imitation) note(&a, "imitation", imitation, CODE_IMITATION, imitation_detail);
	if (f.homoglyph) note(&a, "homoglyphs", homoglyph, CODE_HOMOGLYPH, homoglyph_detail);
	if (max_links > 0 && f.links > max_links) note(&a, "many-links", many, CODE_MANY, many_detail);
	if (a.action == TK_NONE) return TK_OK;
	tk_detail(a.detail, (int32_t)tk_strlen(a.detail));
	return tk_verdict(a.action, 10000, a.action == TK_REJECT ? 150 : 80, a.code);
}

#pragma clang attribute pop
