/* conditions: evaluates the rules that moderators write. docs/reference/conditions.md describes them, and "Rule sets" in
 * docs/reference/plugin-abi.md describes the form in which the host passes them on.
 */
#define TK_INPUT_SIZE (192 << 10) /* for the largest rule set */

#include "../staff.h"
#include "explain.h"
#include "legacy.h"

enum { MAX_RULES = 300, MAX_NUMBER = 2 * MAX_RULES }; /* disabled rules have numbers too */
enum { MAX_EXEMPT = 16, MAX_EXPLAINED = 10, MAX_SENT = 32, FIRST_CODE = 1000 };

/* Actions, mildest first. */
enum { ALLOW, FLAG, REVIEW, HOLD, REJECT, ACTIONS };
static const char *const action_names[ACTIONS] = {"allow", "flag", "review", "hold", "reject"};
static const uint8_t verdicts[ACTIONS] = {TK_ALLOW, TK_FLAG, TK_FLAG, TK_HOLD, TK_REJECT};

typedef struct { int32_t at[MAX_EXEMPT]; uint32_t n; } list;

typedef struct {
	int64_t expires; /* 0: never */
	int32_t number, priority, name, note, message, label, priority_label;
	uint8_t action, names_exemptions;
	list exempt, exempt_plugins;
	const node *when;
} rule;

static rule rules[MAX_RULES];
static const rule *ranked[MAX_RULES]; /* in the order of precedence */
static uint32_t rule_count;

static void read_list(tk_bytes json, list *l) {
	tk_bytes key, value;
	for (uint32_t at = 0; l->n < MAX_EXEMPT && tk_json_next(json, &at, &key, &value);) {
		l->at[l->n++] = (int32_t)read_number(value);
	}
}

static int read_rule(tk_bytes json, rule *r) {
	r->note = r->message = r->label = r->priority_label = NO_TEXT;
	r->when = nodes + node_count;
	tk_bytes key, value;
	for (uint32_t at = 0; tk_json_next(json, &at, &key, &value);) {
		if (tk_is(key, "number")) r->number = (int32_t)read_number(value);
		else if (tk_is(key, "name")) r->name = (int32_t)read_number(value);
		else if (tk_is(key, "action")) r->action = read_name(value, action_names, ACTIONS);
		else if (tk_is(key, "priority")) r->priority = (int32_t)read_number(value);
		else if (tk_is(key, "expires")) r->expires = read_number(value);
		else if (tk_is(key, "note")) r->note = (int32_t)read_number(value);
		else if (tk_is(key, "message")) r->message = (int32_t)read_number(value);
		else if (tk_is(key, "label")) r->label = (int32_t)read_number(value);
		else if (tk_is(key, "priorityLabel")) r->priority_label = (int32_t)read_number(value);
		else if (tk_is(key, "exempt")) r->names_exemptions = 1, read_list(value, &r->exempt);
		else if (tk_is(key, "exemptPlugins")) read_list(value, &r->exempt_plugins);
		else if (tk_is(key, "when") && !read_node(value)) return 0;
	}
	return r->action < ACTIONS && r->number >= 1 && r->number <= MAX_NUMBER;
}

/* rank orders rules: those that block before those that publish before allow, then by priority, then by strictness. */
static int64_t rank(uint8_t action, int32_t priority) {
	int64_t tier = action >= HOLD ? 2 : action != ALLOW;
	return (tier << 32) + (int64_t)priority * ACTIONS + action;
}

static int64_t rank_of(const rule *r) { return rank(r->action, r->priority); }

static int32_t tk_init_rule(tk_bytes config) {
	learn_endings();
	tk_bytes all = tk_json_get(config, "rules"), key, json;
	for (uint32_t at = 0; tk_json_next(all, &at, &key, &json); rule_count++) {
		rule *r = &rules[rule_count];
		if (rule_count == MAX_RULES || !read_rule(json, r)) return REFUSED_OWN;
		uint32_t i = rule_count;
		for (; i > 0 && rank_of(ranked[i - 1]) < rank_of(r); i--) ranked[i] = ranked[i - 1];
		ranked[i] = r;
	}
	return read_staff(config) ? read_conditions(config) : REFUSED_OWN;
}

/* A result is what matched an item. */
typedef struct {
	const rule *matched[MAX_RULES]; /* in the order of precedence */
	uint32_t count;
	int64_t exempt_up_to;           /* rules are exempt up to this priority */
	uint8_t exempt[MAX_NUMBER + 1]; /* by number */
} result;

static int matches(const rule *r, item *it) {
	int64_t now = (int64_t)tk_u64(it->frame.p + 8);
	return (!r->expires || now < r->expires) && evaluate(r->when, it) == YES;
}

/* find_matches applies the allow rules, which are ranked last, and then collects the rules that match. */
static void find_matches(result *found, item *it) {
	found->count = 0, found->exempt_up_to = INT64_MIN;
	__builtin_memset(found->exempt, 0, sizeof found->exempt);
	for (uint32_t i = rule_count; i > 0 && ranked[i - 1]->action == ALLOW; i--) {
		const rule *r = ranked[i - 1];
		if (!matches(r, it)) continue;
		if (!r->names_exemptions) found->exempt_up_to = r->priority;
		for (uint32_t k = 0; k < r->exempt.n; k++) found->exempt[r->exempt.at[k]] = 1;
	}
	for (uint32_t i = 0; i < rule_count; i++) {
		const rule *r = ranked[i];
		int exempt = r->action != ALLOW && (found->exempt[r->number] || r->priority <= found->exempt_up_to);
		if (!exempt && matches(r, it)) found->matched[found->count++] = r;
	}
}

/* A set holds the numbers of texts that have been sent to the host. */
typedef struct { int32_t at[MAX_SENT]; uint32_t n; } set;

/* insert reports whether a text is new and there is room for it. */
static int insert(set *s, int32_t text) {
	for (uint32_t i = 0; i < s->n; i++) if (s->at[i] == text) return 0;
	if (text == NO_TEXT || s->n == MAX_SENT) return 0;
	s->at[s->n++] = text;
	return 1;
}

/* report sends a matching rule's name, and for the first rules also the note and the conditions. */
static void report(const rule *r, uint32_t position, const item *it, explanation *e) {
	const buffer *text = text_of(r->name);
	tk_explain(TK_EXPLAIN_MATCH, text->b, (int32_t)text->n);
	e->sentences = 0, e->entry[0] = 0;
	if (position >= MAX_EXPLAINED) return;
	if (r->note != NO_TEXT) text = text_of(r->note), tk_explain(TK_EXPLAIN_NOTE, text->b, (int32_t)text->n);
	explain_node(r->when, YES, it, e);
}

/* send_effects sends the labels, exemptions and review requests of all matching rules. */
static void send_effects(const result *found, uint32_t labels_sent, uint32_t verdict) {
	set labels = {.n = labels_sent, .at = {NO_TEXT}}, plugins = {0};
	int review = 0;
	for (uint32_t i = 0; i < found->count; i++) {
		const rule *r = found->matched[i];
		const buffer *text;
		review |= r->action == REVIEW;
		int32_t band = r->priority_label;
		if (insert(&labels, band)) text = text_of(band), tk_label(text->b, (int32_t)text->n, 10000);
		if (insert(&labels, r->label)) text = text_of(r->label), tk_label(text->b, (int32_t)text->n, 10000);
		for (uint32_t k = 0; k < r->exempt_plugins.n; k++) {
			int32_t plugin = r->exempt_plugins.at[k];
			if (insert(&plugins, plugin)) text = text_of(plugin), tk_exempt(text->b, (int32_t)text->n);
		}
	}
	if (review && verdict == TK_FLAG) tk_review();
}

static void send_detail(const char *own, uint32_t verdict) {
	static const char *const usual[] = {
		[TK_ALLOW] = "",
		[TK_FLAG] = "It meets a condition of this site.",
		[TK_HOLD] = "A moderator will check it first.",
		[TK_REJECT] = "It is not allowed here.",
	};
	const char *detail = own[0] ? own : usual[verdict];
	tk_detail(detail, (int32_t)tk_strlen(detail));
}

/* winning_condition returns the condition of version 1 that decides, or 0. These conditions have priority 0. */
static const condition *winning_condition(const result *found, item *it) {
	const condition *c = found->exempt_up_to < 0 ? strictest_condition(it) : 0;
	if (!c || !found->count) return c;
	uint8_t action = c->then.action == TK_REJECT ? REJECT : c->then.action == TK_HOLD ? HOLD : FLAG;
	return rank(action, 0) > rank_of(found->matched[0]) ? c : 0;
}

static uint64_t tk_eval_rule(tk_bytes frame) {
	static result found;
	static explanation e;
	if (passes(frame)) return TK_OK;
	item it;
	read_item(&it, frame);
	find_matches(&found, &it);
	const condition *old = winning_condition(&found, &it);
	if (!old && !found.count) return TK_OK;

	const rule *winner = old ? 0 : found.matched[0];
	uint32_t verdict = old ? old->then.action : verdicts[winner->action];
	uint32_t labeled = old && old->then.label[0];
	if (labeled) tk_add_label(old->then.label, 10000);
	if (old || winner->message == NO_TEXT) send_detail(old ? old->then.detail : "", verdict);
	for (uint32_t i = 0; i < found.count; i++) {
		const rule *r = found.matched[i];
		report(r, i, &it, &e);
		if (r == winner && r->message != NO_TEXT) send_message(r->message, r->name, &it, &e);
	}
	send_effects(&found, labeled, verdict);
	uint32_t code = old ? (uint32_t)(old - conditions) + 1 : FIRST_CODE + (uint32_t)winner->number;
	return verdict == TK_ALLOW ? tk_verdict(verdict, 0, 0, code) : tk_verdict(verdict, 10000, 100, code);
}
