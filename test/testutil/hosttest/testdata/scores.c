/* scores: labels every text with how sure it is of seven attributes, by a few words; it logs what it reads, and traps on "boom". */
#include <stdint.h>
#include "ticketing.h"

static int has(tk_bytes text, const char *word) {
	uint32_t n = (uint32_t)tk_strlen(word);
	for (uint32_t i = 0; i + n <= text.n; i++) {
		uint32_t k = 0;
		while (k < n && (text.p[i + k] | 0x20) == word[k]) k++;
		if (k == n) return 1;
	}
	return 0;
}

#define EVAL { \
	tk_bytes text = tk_value(frame, TK_TEXT); \
	int rude = has(text, "idiot"), threat = has(text, "kill you"); \
	tk_log(TK_INFO, (const char *)text.p, (int32_t)text.n); \
	if (has(text, "boom")) __builtin_trap(); \
	tk_add_label("toxicity", rude || threat ? 9123 : 250); \
	tk_add_label("severe_toxicity", threat ? 8000 : 10); \
	tk_add_label("insult", rude ? 8700 : 100); \
	tk_add_label("profanity", 300); \
	tk_add_label("threat", threat ? 9900 : 50); \
	tk_add_label("identity_attack", 0); \
	tk_add_label("spoiler", has(text, "the end") ? 10000 : 0); \
	return rude || threat ? tk_verdict(TK_HOLD, 9123, 100, 1) : TK_OK; \
}
#include "guest.h"
