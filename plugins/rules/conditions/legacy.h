/* legacy.h: the conditions of version 1, in the properties match, regex and any. */
#ifndef LEGACY_H
#define LEGACY_H

#include "../category.h"
#include "shape.h"
#include "tree.h"

enum { HOUR = 3600 * 1000, MOST = 1000000 };

/* The members of the configuration that list conditions, by what these look for in a text. */
enum { BY_WORDS, BY_PATTERNS, ANY_TEXT, GROUPS };
static const char *const groups[GROUPS] = {"match", "regex", "any"};

typedef struct {
	category then;
	int32_t group, set;
	int32_t younger_hours, approved_below, links, kind; /* 0: whichever */
} condition;

static condition conditions[GROUPS * CATEGORIES];
static uint32_t condition_count;

static int32_t read_condition(tk_bytes json, condition *c) {
	tk_bytes kind = tk_json_text(tk_json_get(json, "kind"));
	c->kind = tk_is(kind, "post") ? TK_KIND_POST : tk_is(kind, "comment") ? TK_KIND_COMMENT : 0;
	if (!tk_json_int(json, "younger_hours", 1, MOST, &c->younger_hours) ||
	    !tk_json_int(json, "approved_below", 1, MOST, &c->approved_below) ||
	    !tk_json_int(json, "links", 1, MOST, &c->links))
		return REFUSED_OWN;
	return read_category(json, TK_HOLD, &c->then);
}

static int32_t read_conditions(tk_bytes config) {
	for (int32_t group = 0; group < GROUPS; group++) {
		tk_bytes list = tk_json_get(config, groups[group]), key, json;
		for (uint32_t at = 0, set = 0; tk_json_next(list, &at, &key, &json); set++) {
			if (set == CATEGORIES) return REFUSED_SETS;
			condition *c = &conditions[condition_count++];
			c->group = group, c->set = (int32_t)set;
			int32_t fault = read_condition(json, c);
			if (fault) return fault;
		}
	}
	return 0;
}

static uint32_t links_of(item *it) {
	if (it->links < 0) {
		shape s = {0};
		look(tk_value(it->frame, TK_TITLE), &s);
		look(tk_value(it->frame, TK_TEXT), &s);
		it->links = (int32_t)s.links;
	}
	return (uint32_t)it->links;
}

/* is_met asks what is cheap first. */
static int is_met(const condition *c, item *it) {
	if (c->kind && tk_number(it->frame, TK_KIND) != (uint64_t)c->kind) return 0;
	if (c->younger_hours && tk_number(it->frame, TK_AUTHOR_AGE) >= (uint64_t)c->younger_hours * HOUR) return 0;
	if (c->approved_below && tk_number(it->frame, TK_APPROVED) >= (uint64_t)c->approved_below) return 0;
	if (c->links && links_of(it) < (uint32_t)c->links) return 0;
	if (c->group == BY_WORDS) return tk_match(c->set, TK_TITLE) >= 0 || tk_match(c->set, TK_TEXT) >= 0;
	if (c->group == BY_PATTERNS) return tk_regex(c->set, TK_TITLE) >= 0 || tk_regex(c->set, TK_TEXT) >= 0;
	return 1;
}

/* strictest_condition returns the first of the strictest conditions that are met, or 0. */
static const condition *strictest_condition(item *it) {
	const condition *worst = 0;
	for (const condition *c = conditions; c < conditions + condition_count; c++) {
		if ((!worst || c->then.action > worst->then.action) && is_met(c, it)) worst = c;
	}
	return worst;
}

#endif
