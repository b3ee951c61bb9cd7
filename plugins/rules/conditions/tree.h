/* tree.h: condition trees, evaluated with three-valued (Kleene) logic. The host has validated them. */
#ifndef TREE_H
#define TREE_H

#include "ticketing.h"

enum { MAX_NODES = 2400, NO_TEXT = -1 };

/* Truth values, ordered so that all is the minimum and any is the maximum. */
enum { UNEVALUATED, NO, UNKNOWN, YES };

enum { ALL, ANY, NOT, SEARCH, COMPARE };
enum { LT, LTE, EQ, GTE, GT, IS, OPS };
static const char *const op_names[OPS] = {"lt", "lte", "eq", "gte", "gt", "is"};

/* The fields that the guest compares, by their number in the frame. It derives the last four itself. */
enum { CONTENT_KIND = TK_ATTRIBUTES + 1, IS_EDIT, IS_REPLY, ROLE, FIELDS };
static const char *const field_names[FIELDS] = {
	[TK_ACCOUNT_AGE] = "author.ageHours", [TK_APPROVED] = "author.approved", [TK_REJECTED] = "author.rejected",
	[TK_EMAIL_VERIFIED] = "author.emailVerified", [TK_LENGTH] = "length", [TK_ITEM_REPORTS] = "reports",
	[TK_SIMILAR_AUTHORS] = "raid.similarAuthors", [TK_DOMAIN_AUTHORS] = "raid.domainAuthors",
	[CONTENT_KIND] = "kind", [IS_EDIT] = "isEdit", [IS_REPLY] = "isReply", [ROLE] = "author.role",
};

/* Nodes are stored in preorder: a group's first child follows it, and end is the index after its subtree. */
typedef struct {
	int64_t value; /* to compare with, or the number of a search */
	int32_t text;  /* a leaf's sentence */
	uint16_t end;
	uint8_t kind, field, op;
	uint8_t slow;    /* the subtree has a search */
	uint8_t several; /* the search has several entries, so the explanation says which one matched */
} node;

static node nodes[MAX_NODES];
static uint32_t node_count;

static int64_t read_number(tk_bytes json) {
	int64_t n = 0;
	uint32_t negative = json.n && json.p[0] == '-';
	for (uint32_t i = negative; i < json.n; i++) n = n * 10 + (json.p[i] - '0');
	return negative ? -n : n;
}

/* read_name returns the index of a JSON string among names, or count. */
static uint8_t read_name(tk_bytes json, const char *const *names, uint8_t count) {
	uint8_t i = 0;
	while (i < count && !(names[i] && tk_is(tk_json_text(json), names[i]))) i++;
	return i;
}

/* read_node appends a tree, and returns 0 if it is too large or has an unknown field or operator. */
static int read_node(tk_bytes json) {
	if (node_count == MAX_NODES) return 0;
	node *n = &nodes[node_count++];
	tk_bytes key, value, no_key, child;
	for (uint32_t at = 0; tk_json_next(json, &at, &key, &value);) {
		if (tk_is(key, "not")) {
			n->kind = NOT;
			if (!read_node(value)) return 0;
		} else if (tk_is(key, "all") || tk_is(key, "any")) {
			n->kind = tk_is(key, "all") ? ALL : ANY;
			for (uint32_t i = 0; tk_json_next(value, &i, &no_key, &child);) if (!read_node(child)) return 0;
		} else if (tk_is(key, "search")) n->kind = SEARCH, n->value = read_number(value);
		else if (tk_is(key, "field")) n->kind = COMPARE, n->field = read_name(value, field_names, FIELDS);
		else if (tk_is(key, "op")) n->op = read_name(value, op_names, OPS);
		else if (tk_is(key, "value")) n->value = read_number(value);
		else if (tk_is(key, "text")) n->text = (int32_t)read_number(value);
		else if (tk_is(key, "several")) n->several = 1;
	}
	n->end = (uint16_t)node_count;
	n->slow = n->kind == SEARCH;
	for (const node *c = n + 1; c < nodes + n->end; c = nodes + c->end) n->slow |= c->slow;
	return n->field < FIELDS && n->op < OPS;
}

/* An item, and what has been computed about it. */
typedef struct {
	tk_bytes frame;
	int64_t numbers[FIELDS]; /* -1: unknown. For a choice, its index */
	int32_t links;           /* as version 1 counts them; -1 until it asks */
	uint8_t *truths;         /* by node */
} item;

static void read_item(item *it, tk_bytes frame) {
	static uint8_t truths[MAX_NODES];
	__builtin_memset(truths, UNEVALUATED, node_count);
	__builtin_memset(it->numbers, 0xff, sizeof it->numbers);
	it->frame = frame, it->truths = truths, it->links = -1;
	it->numbers[IS_REPLY] = 0;
	for (uint32_t i = 0, count = tk_u32(frame.p + 24); i < count; i++) {
		const uint8_t *entry = frame.p + 32 + 12 * i;
		uint32_t field = tk_u16(entry), is_number = entry[2] == 1;
		if (field == TK_PARENT) it->numbers[IS_REPLY] = 1;
		if (is_number && field < CONTENT_KIND) it->numbers[field] = (int64_t)tk_u64(frame.p + tk_u32(entry + 4));
	}
	uint8_t flags = frame.p[4];
	it->numbers[CONTENT_KIND] = it->numbers[TK_KIND] != TK_KIND_POST;
	it->numbers[IS_EDIT] = flags & 1;
	it->numbers[ROLE] = flags & 4 ? 2 : flags & 2 ? 1 : 0;
}

static uint8_t compare(const node *n, const item *it) {
	int64_t have = it->numbers[n->field];
	if (have < 0) return UNKNOWN;
	switch (n->op) {
	case LT: return have < n->value ? YES : NO;
	case LTE: return have <= n->value ? YES : NO;
	case EQ: return have == n->value ? YES : NO;
	case GTE: return have >= n->value ? YES : NO;
	case GT: return have > n->value ? YES : NO;
	}
	return n->value >> have & 1 ? YES : NO;
}

static inline uint8_t negate(uint8_t truth) { return NO + YES - truth; }

static uint8_t evaluate(const node *n, item *it);

/* combine evaluates all or any. It tries the children without a search first, since one may decide. */
static uint8_t combine(const node *n, item *it) {
	uint8_t decisive = n->kind == ALL ? NO : YES, result = negate(decisive);
	for (uint8_t slow = 0; slow <= n->slow; slow++) {
		for (const node *c = n + 1; c < nodes + n->end; c = nodes + c->end) {
			if (c->slow != slow) continue;
			uint8_t truth = evaluate(c, it);
			if (truth == decisive) return truth;
			if (truth == UNKNOWN) result = UNKNOWN;
		}
	}
	return result;
}

static uint8_t evaluate(const node *n, item *it) {
	uint8_t *truth = &it->truths[n - nodes];
	if (*truth != UNEVALUATED) return *truth;
	if (n->kind == COMPARE) return *truth = compare(n, it);
	if (n->kind == NOT) return *truth = negate(evaluate(n + 1, it));
	if (n->kind != SEARCH) return *truth = combine(n, it);
	int32_t found = tk_condition((int32_t)n->value, 0, 0);
	return *truth = found > 0 ? YES : found == 0 ? NO : UNKNOWN;
}

#endif
