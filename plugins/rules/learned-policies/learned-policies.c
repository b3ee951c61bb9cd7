/* learned-policies: runs the linear models that plugins/trainer/learning has trained on a space's moderator decisions.
 * See README.md. WebAssembly floating point is exact, so every node computes the same scores. */
#include "text.h"
#include "ticketing.h"

enum { MAX_MODELS = 5, EMBEDDING = 384, SMOOTHING = 20, WANTS_EMBEDDING = 1 };
enum { SKIP = 63, ZERO = 32 }; /* digits: a gap that no weight follows, and the weight 0 */

static const double RELEASE_MARGIN = -0.25;

typedef struct { double bias, slope, question, unit; } line;

typedef struct {
	char policy[41], rule[16], name[801], reason[801];
	line first, second; /* the second stage reads the embedding */
	double from;        /* the first stage's margin from which the second applies */
	int has_second;
	int8_t embedding[EMBEDDING], weights[1 << FEATURE_BITS];
} model;

static model models[MAX_MODELS];
static uint32_t model_count;

/* digit decodes a character of base64url. */
static int32_t digit(uint8_t c) {
	return c == '_' ? 63 : c >= 'a' ? c - 'a' + 26 : c >= 'A' ? c - 'A' : c >= '0' ? c - '0' + 52 : 62;
}

static double millionths(tk_bytes json, const char *name) {
	int32_t n = 0;
	tk_json_int(json, name, INT32_MIN, INT32_MAX, &n);
	return n / 1e6;
}

static line read_line(tk_bytes json) {
	return (line){millionths(json, "bias"), millionths(json, "slope"), millionths(json, "question"),
		millionths(json, "unit")};
}

/* read_weights returns 0 if a weight is outside the table. */
static int read_weights(int8_t *table, uint32_t size, tk_bytes json) {
	tk_bytes s = tk_json_text(tk_json_get(json, "weights"));
	for (uint32_t i = 0, at = 0; i < s.n; i++) {
		at += (uint32_t)digit(s.p[i]);
		if (digit(s.p[i]) == SKIP) continue;
		if (++i == s.n || at >= size) return 0;
		table[at++] = (int8_t)(digit(s.p[i]) - ZERO);
	}
	return 1;
}

static int read_model(model *m, tk_bytes json) {
	tk_bytes first = tk_json_get(json, "ngrams"), second = tk_json_get(json, "embedding");
	m->first = read_line(first), m->second = read_line(second);
	m->from = millionths(second, "from"), m->has_second = second.n > 0;
	return read_weights(m->weights, sizeof m->weights, first) && read_weights(m->embedding, EMBEDDING, second) &&
	       tk_json_copy(m->policy, sizeof m->policy, tk_json_get(json, "policy")) &&
	       tk_json_copy(m->rule, sizeof m->rule, tk_json_get(json, "rule")) &&
	       tk_json_copy(m->name, sizeof m->name, tk_json_get(json, "name")) &&
	       tk_json_copy(m->reason, sizeof m->reason, tk_json_get(json, "reason"));
}

static int32_t tk_init_rule(tk_bytes config) {
	tk_bytes list = tk_json_get(config, "models"), key, json;
	init_model();
	for (uint32_t at = 0; tk_json_next(list, &at, &key, &json); model_count++) {
		if (model_count == MAX_MODELS || !read_model(&models[model_count], json)) {
			static const char why[] = "a model is damaged; train it again";
			tk_log(TK_ERROR, why, sizeof why - 1);
			return 1;
		}
	}
	return 0;
}

/* margin_of returns the log-odds above the model's threshold, and sets *code if it lacks the embedding. */
static double margin_of(const model *m, const uint32_t *found, uint32_t n, double question, uint32_t *code) {
	int32_t sum = 0, builtin = m->rule[0] ? tk_outcome(m->rule, (int32_t)tk_strlen(m->rule), "", 0) : 0;
#pragma clang loop unroll_count(8)
	for (uint32_t i = 0; i < n; i++) sum += m->weights[found[i]];
	double margin = m->first.bias + m->first.slope * __builtin_sqrt((builtin < 0 ? 0 : builtin) / 1e4) +
	                m->first.question * question + m->first.unit * sum / __builtin_sqrt(n + SMOOTHING);
	if (!m->has_second || margin < m->from) return margin;
	int8_t vector[EMBEDDING];
	if (tk_field(TK_EMBEDDING, vector, EMBEDDING) != EMBEDDING) {
		*code = WANTS_EMBEDDING;
		return margin;
	}
	sum = 0;
	for (uint32_t i = 0; i < EMBEDDING; i++) sum += m->embedding[i] * vector[i];
	return m->second.bias + m->second.slope * margin + m->second.unit * sum / 128;
}

/* score_of maps a hold to 70% or more, from which the server cites a label, and all else to less than 50%. */
static int32_t score_of(double margin) {
	return (int32_t)(margin > 0 ? 10000 - 3000 / (1 + margin) : 4999 / (1 + margin * margin));
}

static uint64_t tk_eval_rule(tk_bytes frame) {
	static uint32_t found[2 * BYTE_FEATURES * (MODEL_INPUT + 1) + 1];
	if (tk_staff(frame)) return TK_ABSTAIN;
	static uint8_t buffers[2][MODEL_INPUT + 2];
	tk_bytes whole = tk_value(frame, TK_TEXT);
	tk_bytes title = readable(tk_value(frame, TK_TITLE), buffers[0]), text = readable(whole, buffers[1]);
	__builtin_memset(counted, 0, sizeof counted);
	uint32_t n = (uint32_t)(add_features(add_features(found, title), text) - found), code = 0;
	if (!n) return TK_ABSTAIN;
	double question = (double)(question_bytes(title) + question_bytes(text)) / (title.n + text.n);
	int32_t highest = 0, held = 0;
	for (const model *m = models; m < models + model_count; m++) {
		double margin = margin_of(m, found, n, question, &code);
		int32_t score = score_of(margin);
		tk_add_label(m->policy, score);
		if (score > highest) highest = score;
		if (margin > 0) {
			tk_explain(TK_EXPLAIN_MATCH, m->name, (int32_t)tk_strlen(m->name));
			if (!held++) tk_detail(m->reason, (int32_t)tk_strlen(m->reason));
		} else if (m->rule[0] && margin < RELEASE_MARGIN && whole.n <= MODEL_INPUT) { /* the rest is unread */
			tk_exempt(m->rule, (int32_t)tk_strlen(m->rule));
		}
	}
	return tk_verdict(held ? TK_HOLD : TK_NONE, (uint32_t)highest, held ? 80 : 0, code);
}
