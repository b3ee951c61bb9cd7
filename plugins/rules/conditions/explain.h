/* explain.h: tells moderators which conditions matched, and writes the message for the author. */
#ifndef EXPLAIN_H
#define EXPLAIN_H

#include "tree.h"

enum { MAX_SENTENCES = 8, MAX_ENTRY = 800, MAX_DETAIL = 1024 };

typedef struct { char b[4096]; uint32_t n; } buffer;

static void add_string(buffer *to, const char *s) {
	while (*s && to->n < sizeof to->b) to->b[to->n++] = *s++;
}

static void add_text(buffer *to, int32_t text) {
	int32_t room = (int32_t)(sizeof to->b - to->n), n = tk_rule_text(text, to->b + to->n, room);
	if (n > 0 && n <= room) to->n += (uint32_t)n;
}

/* text_of returns a text of the rule set. It is valid until the next call. */
static const buffer *text_of(int32_t text) {
	static buffer b;
	b.n = 0;
	add_text(&b, text);
	return &b;
}

/* An explanation collects the sentences of one matching rule. */
typedef struct {
	uint32_t sentences;
	char entry[MAX_ENTRY + 1]; /* the first listed entry that matched */
} explanation;

static void explain_leaf(const node *n, uint8_t truth, explanation *e) {
	static buffer sentence;
	static char entry[MAX_ENTRY + 1];
	int32_t length = n->kind == SEARCH && truth == YES ? tk_condition((int32_t)n->value, entry, MAX_ENTRY) - 1 : 0;
	entry[length > 0 && length <= MAX_ENTRY ? length : 0] = 0;
	if (!e->entry[0]) __builtin_memcpy(e->entry, entry, tk_strlen(entry) + 1);
	sentence.n = 0;
	if (truth == NO) add_string(&sentence, "Not: ");
	add_text(&sentence, n->text);
	if (n->several && entry[0]) {
		add_string(&sentence, " (found “");
		add_string(&sentence, entry);
		add_string(&sentence, "”)");
	}
	tk_explain(TK_EXPLAIN_CONDITION, sentence.b, (int32_t)sentence.n);
	e->sentences++;
}

/* explain_node reports the leaves that give a node its truth value. It evaluates nothing that was skipped, so that an
 * explanation never runs an expensive search for the first time. */
static void explain_node(const node *n, uint8_t truth, const item *it, explanation *e) {
	if (e->sentences == MAX_SENTENCES || it->truths[n - nodes] != truth) return;
	if (n->kind >= SEARCH) {
		explain_leaf(n, truth, e);
		return;
	}
	for (const node *c = n + 1; c < nodes + n->end; c = nodes + c->end) {
		explain_node(c, n->kind == NOT ? negate(truth) : truth, it, e);
	}
}

/* take skips a placeholder if the template continues with it. */
static int take(const buffer *template, uint32_t *at, const char *placeholder) {
	uint32_t n = tk_strlen(placeholder);
	if (*at + n > template->n || !tk_is((tk_bytes){(const uint8_t *)template->b + *at, n}, placeholder)) return 0;
	*at += n;
	return 1;
}

/* send_message sets the verdict's detail. Inserted text is not searched for placeholders. */
static void send_message(int32_t message, int32_t rule_name, const item *it, const explanation *e) {
	static buffer out;
	const buffer *template = text_of(message);
	out.n = 0;
	for (uint32_t at = 0; at < template->n && out.n <= MAX_DETAIL;) {
		if (template->b[at] != '{') out.b[out.n++] = template->b[at++];
		else if (take(template, &at, "{{kind}}")) add_string(&out, it->numbers[CONTENT_KIND] ? "comment" : "post");
		else if (take(template, &at, "{{rule}}")) add_text(&out, rule_name);
		else if (take(template, &at, "{{match}}")) add_string(&out, e->entry[0] ? e->entry : "…");
		else out.b[out.n++] = template->b[at++];
	}
	if (out.n > MAX_DETAIL) {
		for (out.n = MAX_DETAIL; out.n > 0 && (out.b[out.n] & 0xc0) == 0x80;) out.n--; /* at a character boundary */
	}
	tk_detail(out.b, (int32_t)out.n);
}

#endif
