#include "ticketing.h"

static int32_t known_after;

static int32_t tk_init_rule(tk_bytes config) {
	return tk_json_int(config, "known_after", 0, 1000000, &known_after) ? 0 : 1;
}

static int is_shouting(tk_bytes text) {
	uint32_t upper = 0, lower = 0;
	for (uint32_t i = 0; i < text.n; i++) {
		upper += text.p[i] >= 'A' && text.p[i] <= 'Z';
		lower += text.p[i] >= 'a' && text.p[i] <= 'z';
	}
	return upper >= 20 && upper > lower;
}

static uint64_t tk_eval_rule(tk_bytes frame) {
	if (tk_match(0, TK_TEXT) < 0 && tk_match(0, TK_TITLE) < 0) {
		if (!is_shouting(tk_value(frame, TK_TEXT))) return TK_OK;
		tk_add_label("shouting-0", 10000);
		return tk_verdict(TK_FLAG, 0, 0, 0);
	}
	tk_add_label("needs-review", 10000);
	if (tk_number(frame, TK_APPROVED) >= (uint64_t)known_after) return tk_verdict(TK_FLAG, 0, 0, 0);
	static const char detail[] = "A moderator will review this.";
	tk_detail(detail, sizeof detail - 1);
	return tk_verdict(TK_HOLD, 0, 0, 0);
}
