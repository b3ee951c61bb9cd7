/* document.h: splits a title or a text into prose, links and code, so that each is scored separately. */
#ifndef DOCUMENT_H
#define DOCUMENT_H

#include "links.h"

enum {
	MAX_TEXT = 20 << 10, /* bytes that are read of a text */
	MAX_TITLE = 2 << 10,
	MAX_WIDE = 600,      /* characters from U+F000 to U+FFFF, among which full-width forms are read as ASCII */
	MAX_SPANS = 256,     /* of code; later ones are prose */
};

typedef struct { const uint8_t *start, *end; } span;

typedef struct {
	tk_bytes text;  /* with ASCII for full-width forms; links and code point into it */
	tk_bytes prose; /* the text without links and code */
	found_links found;
	span code[MAX_SPANS];
	uint16_t wide[MAX_WIDE]; /* the original offsets of the full-width forms */
	uint32_t code_count, wide_count;
} document;

#define PADDED(n) (BLOCK + (n) + 3 * BLOCK)

static tk_bytes padded(uint8_t *start, uint8_t *end) {
	__builtin_memset(end, 0, 3 * BLOCK);
	return (tk_bytes){start, (uint32_t)(end - start)};
}

/* narrow copies a text to out, and replaces full-width forms such as ｅｘａｍｐｌｅ．ｃｏｍ. It reads up to HALF bytes more. */
static VECTORS tk_bytes narrow(document *d, tk_bytes text, uint8_t *out) {
	const uint8_t *p = text.p, *end = p + text.n;
	uint8_t *to = out;
	d->wide_count = 0;
	for (uint32_t seen = 0; p < end && seen < MAX_WIDE;) {
		v128_t v = wasm_v128_load(p);
		uint32_t plain = (uint32_t)__builtin_ctz(bits(wasm_i8x16_eq(v, wasm_i8x16_splat((char)0xef))) | 1 << HALF);
		if (p + plain + 3 > end) break;
		wasm_v128_store(to, v);
		p += plain, to += plain;
		if (plain == HALF) continue;
		uint32_t c = (uint32_t)(p[1] - 0xbc) << 6 | (p[2] & 0x3f); /* from U+FF00 on */
		if (c - 1 < 94) d->wide[d->wide_count++] = (uint16_t)(p - text.p), *to++ = (uint8_t)(' ' + c), p += 3;
		else *to++ = *p++;
		seen++;
	}
	__builtin_memcpy(to, p, (size_t)(end - p));
	return padded(out, to + (end - p));
}

/* position converts an offset in the original text, as the host reports it, to a pointer into d->text. */
static const uint8_t *position(const document *d, uint32_t offset) {
	uint32_t low = 0, high = d->wide_count;
	while (low < high) {
		uint32_t middle = (low + high) / 2;
		if (d->wide[middle] < offset) low = middle + 1;
		else high = middle;
	}
	return d->text.p + offset - 2 * low;
}

/* find_code finds Markdown's code spans and fenced blocks: the text between two runs of equally many backticks. */
static VECTORS void find_code(document *d) {
	const uint8_t *p = d->text.p, *end = p + d->text.n, *open = 0;
	uint32_t fence = 0;
	d->code_count = 0;
	for (uint32_t runs = 0; p < end && runs < 2 * MAX_SPANS;) {
		uint64_t ticks = is(load(p), '`');
		uint32_t n = (uint32_t)__builtin_ctzll(~ticks);
		if (n == 0) {
			p += __builtin_ctzll(ticks | 1ull << BLOCK);
			continue;
		}
		if (!open && p[-1] != '\\') open = p, fence = n;
		else if (open && n == fence) d->code[d->code_count++] = (span){open, p + n}, open = 0;
		p += n, runs++;
	}
}

static int in_code(const document *d, const uint8_t *p) {
	uint32_t low = 0, high = d->code_count;
	while (low < high) {
		uint32_t middle = (low + high) / 2;
		if (d->code[middle].end <= p) low = middle + 1;
		else high = middle;
	}
	return low < d->code_count && d->code[low].start <= p;
}

/* copy_prose copies the text to out, with a space for each link and each piece of code. */
static tk_bytes copy_prose(const document *d, uint8_t *out) {
	const uint8_t *p = d->text.p, *end = p + d->text.n;
	const link_span *link = d->found.links, *links_end = link + d->found.count;
	const span *code = d->code, *code_end = code + d->code_count;
	uint8_t *to = out;
	while (p < end) {
		span skip = {end, end};
		if (code < code_end && (link == links_end || code->start < link->start)) skip = *code++;
		else if (link < links_end) skip = (span){link->start, link->end}, link++;
		if (skip.start > p) {
			__builtin_memcpy(to, p, (size_t)(skip.start - p));
			to += skip.start - p;
			if (skip.start < end) *to++ = ' ';
		}
		if (skip.end > p) p = skip.end;
	}
	return padded(out, to);
}

/* parse reads up to limit bytes of a text. The buffer has 2 * PADDED(limit) bytes. */
static void parse(document *d, tk_bytes text, uint8_t *buffer, uint32_t limit) {
	d->text = narrow(d, (tk_bytes){text.p, text.n < limit ? text.n : limit}, buffer + BLOCK);
	find_links(d->text, &d->found);
	find_code(d);
	d->prose = d->found.count || d->code_count ? copy_prose(d, buffer + PADDED(limit) + BLOCK) : d->text;
}

/* mark_known marks the links whose host is in a set of domains. A match elsewhere, such as in a path, marks nothing.
 * The document begins at the offset start of the field. */
static void mark_known(document *d, int32_t set, int32_t field, uint32_t start) {
	struct { uint32_t pattern, offset; } hits[MAX_LINKS];
	link_span *link = d->found.links, *end = link + d->found.count;
	if (link == end || tk_match(set, field) < 0) return; /* tk_match shares one scan with the phrases */
	int32_t n = tk_match_all(set, field, hits, sizeof hits);
	for (int32_t i = 0; i < n && i < MAX_LINKS; i++) {
		if (hits[i].offset < start) continue;
		const uint8_t *p = position(d, hits[i].offset - start);
		while (link < end && link->host_end <= p) link++;
		if (link < end && link->host <= p) link->known = 1;
	}
}

#endif
