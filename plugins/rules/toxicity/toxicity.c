/* toxicity: scores how likely people find a text rude, hateful, obscene or threatening, and acts above thresholds.
 *
 * The scores come from model.bin, a small neural network that plugins/trainer/toxicity trains. See README.md.
 */
#pragma clang attribute push(__attribute__((target("simd128"))), apply_to = function)

#include "crisis.h"
#include "ngrams.h"
#include "reasons.h"
#include "sentences.h"
#include "source.h"
#include "swearing.h"
#include "warning_signs.h"
#include "../staff.h"
#include "ticketing.h"

/* The embedded model and phrase patterns. */
__asm__(".section .rodata.learnt,\"\",@\n.p2align 6\n.globl learnt\n.type learnt,@object\nlearnt:\n"
	".incbin \"toxicity/model.bin\"\n.size learnt, . - learnt\n");
__asm__(".section .rodata.phrases,\"\",@\n.globl phrases\n.type phrases,@object\nphrases:\n"
	".incbin \"toxicity/phrases.txt\"\n.incbin \"toxicity/crisis.txt\"\n.int8 0\n.size phrases, . - phrases\n");

enum { REFUSED_THRESHOLD = 1, REFUSED_LANGUAGE, REFUSED_STAFF, REFUSED_OFFSET, REFUSED_SWITCH };
enum { LANGUAGES = 32, LANGUAGE = 16 };

/* How the labels are called, and what a text is that has them; the later ones say more. */
static const struct { const char *name, *reads; } labels[LABELS] = {
	[TOXICITY] = {"toxicity", "rude or disrespectful"},
	[SEVERE_TOXICITY] = {"severe_toxicity", "hateful"},
	[INSULT] = {"insult", "insulting"},
	[PROFANITY] = {"profanity", "obscene"},
	[THREAT] = {"threat", "threatening"},
	[IDENTITY_ATTACK] = {"identity_attack", "an attack on people for what they are"},
};

/* What happens from which score on, the mildest first; 0: never. */
static struct { const char *name; uint32_t action; int32_t from[LABELS]; } limits[] = {
	{"flag", TK_FLAG, {0}}, {"hold", TK_HOLD, {[TOXICITY] = 80, [THREAT] = 80}}, {"reject", TK_REJECT, {0}},
};
enum { LIMITS = sizeof limits / sizeof *limits };

/* Whose texts are stopped: authors with one of these languages; all if there are none. */
static char languages[LANGUAGES][LANGUAGE];
static uint32_t language_count;

/* Points that are added to every threshold, by the language of the text. */
static int32_t offsets[SUPPORTED + NGRAM_LANGUAGES];

/* Both are off unless the configuration has them, so that an upgrade does not change a rule that an operator set up. */
static int by_sentence, detect_crisis;

/* Whether a text that only swears is exempt from holds and rejections. */
static int allow_swearing;

static int32_t tk_init_rule(tk_bytes config) {
	list_characters();
	list_small_words();
	list_scope_words();
	init_ngrams();
	transpose_weights();
	if (!tk_json_bool(config, "sentences", &by_sentence) || !tk_json_bool(config, "crisis", &detect_crisis))
		return REFUSED_SWITCH;
	if (!tk_json_bool(config, "allow_swearing", &allow_swearing)) return REFUSED_SWITCH;
	compile_phrases();
	compile_lexicon();
	if (detect_crisis) compile_crisis();
	for (int l = 0; l < SUPPORTED + NGRAM_LANGUAGES; l++) {
		const char *code = l < SUPPORTED ? language_groups[l] : ngram_codes[l - SUPPORTED];
		if (!tk_json_int(tk_json_get(config, "offsets"), code, -50, 50, &offsets[l])) return REFUSED_OFFSET;
	}
	for (uint32_t i = 0; i < LIMITS; i++) {
		tk_bytes given = tk_json_get(config, limits[i].name);
		for (int o = 0; given.n && o < LABELS; o++) {
			limits[i].from[o] = 0;
			if (!tk_json_int(given, labels[o].name, 1, 100, &limits[i].from[o])) return REFUSED_THRESHOLD;
		}
	}
	tk_bytes list = tk_json_get(config, "languages"), key, language;
	for (uint32_t at = 0; tk_json_next(list, &at, &key, &language); language_count++)
		if (language_count == LANGUAGES || !tk_json_copy(languages[language_count], LANGUAGE, language)) return REFUSED_LANGUAGE;
	return read_staff(config) ? 0 : REFUSED_STAFF;
}

/* author_language returns "en" for the locale en-GB, and nothing if the author has no locale. */
static tk_bytes author_language(tk_bytes frame) {
	tk_bytes locale = tk_value(frame, TK_LOCALE);
	uint32_t n = 0;
	while (n < locale.n && locale.p[n] != '-') n++;
	return (tk_bytes){locale.p, n};
}

/* applies_to reports whether the rule acts on authors with a language. */
static int applies_to(tk_bytes language) {
	for (uint32_t i = 0; i < language_count; i++) if (tk_is(language, languages[i])) return 1;
	return language_count == 0 || language.n == 0;
}

/* reaches reports whether a finding reaches a threshold in percent, where 0 means never. */
static int reaches(const finding *f, int32_t threshold) {
	return threshold && f->score && (int32_t)f->score >= 100 * (threshold + offsets[f->language]);
}

/* describe names what was found. It stays neutral about a grave finding that no word of the text supports. */
static const char *describe(const finding *f, int label) {
	if (label == THREAT && found[URGING_PHRASE].n) return "urging someone to harm themselves";
	int unsure = label == THREAT ? f->score < CLEAR && !found[VIOLENCE_CUE].n :
		label == IDENTITY_ATTACK && (f->score < CLEAR || !names_people());
	return by_sentence && unsure ? "possibly offensive" : labels[label].reads;
}

/* send_reason ends a reason with n quoted words, and sends it. The server finds the words in the text, and returns
 * their places. */
static void send_reason(tk_text *detail, const uint32_t *begins, uint32_t n) {
	_Static_assert(REASONS * (LONGEST_QUOTE + 8) + 100 <= sizeof detail->b, "the reason fits");
	for (uint32_t i = 0; i < n; i++) {
		tk_add(detail, i == 0 ? ": \"" : "\", \"");
		quote_word(detail, begins[i]);
	}
	tk_add(detail, n ? "\"." : ".");
	tk_send_detail(detail);
}

/* explain sends the reason for a finding. */
static void explain(const finding *f, int label) {
	uint32_t begins[REASONS], n = find_reasons(f, label, begins);
	tk_text detail = {.n = 0};
	tk_add(&detail, "It reads as ");
	tk_add(&detail, describe(f, label));
	send_reason(&detail, begins, n);
}

/* explain_swearing sends a reason of the form It contains swearing: "word". */
static void explain_swearing(void) {
	uint32_t begins[REASONS], n = 0;
	for (; n < swearing.n && n < REASONS; n++) begins[n] = swearing.words[n].begin;

	tk_text detail = {.n = 0};
	tk_add(&detail, "It contains swearing");
	send_reason(&detail, begins, n);
}

/* correct_findings applies the phrases and sentences to the model's findings. */
static void correct_findings(finding worst[LABELS], int crisis) {
	if (crisis) score_crisis(worst);
	else if (by_sentence) score_sentences(worst);
}

/* An action, and the label whose threshold causes it. */
typedef struct { uint32_t action; int label; } ruling;

/* apply_limits returns the strictest action, up to a given one, whose threshold the findings reach. */
static inline ruling apply_limits(const finding worst[LABELS], int crisis, uint32_t strictest) {
	ruling r = {TK_NONE, TOXICITY};
	for (uint32_t i = 0; i < LIMITS && limits[i].action <= strictest; i++)
		for (int o = 0; o < LABELS; o++)
			if ((!crisis || o != PROFANITY) && reaches(&worst[o], limits[i].from[o])) r = (ruling){limits[i].action, o};
	return r;
}

/* lowest_limit returns the lowest score that can cause an action in a language, or count as hostile. */
static int32_t lowest_limit(uint32_t language) {
	int32_t lowest = HOSTILE_TO_PEOPLE;
	for (uint32_t i = 0; i < LIMITS; i++)
		for (int o = 0; o < LABELS; o++) {
			int32_t score = 100 * (limits[i].from[o] + offsets[language]);
			if (limits[i].from[o] && score < lowest) lowest = score;
		}
	return lowest;
}

/* only_swears reports whether a text swears, attacks nobody, and would be published without its swear words. */
static int only_swears(uint32_t language, int crisis) {
	finding rest[LABELS];
	int scored = score_without_swearing(lowest_limit(language), rest);
	if (scored) correct_findings(rest, crisis);
	restore_swear_words();
	return scored && is_harmless(rest) && apply_limits(rest, crisis, TK_REJECT).action < TK_HOLD;
}

static int stops_threats(void) {
	for (uint32_t i = 0; i < LIMITS; i++)
		if (limits[i].action >= TK_HOLD && limits[i].from[THREAT]) return 1;
	return 0;
}

/* hold_unfinished holds a text that may hide a threat behind more violent words than the rule can examine. */
static uint64_t hold_unfinished(void) {
	static const char message[] = "A moderator will check it first.";
	tk_detail(message, sizeof message - 1);
	return tk_verdict(TK_HOLD, 0, 0, 0);
}

/* decide returns the verdict for a text's findings, and sends its reason. */
static uint64_t decide(const finding worst[LABELS], int crisis, int supported) {
	ruling r = apply_limits(worst, crisis, TK_REJECT);
	int swears = r.action != TK_NONE && supported && only_swears(worst[r.label].language, crisis);
	if (swears && allow_swearing) r = apply_limits(worst, crisis, TK_FLAG);
	if (r.action < TK_HOLD && by_sentence && unfinished && stops_threats()) return hold_unfinished();
	if (r.action == TK_NONE) return tk_verdict(TK_NONE, worst[TOXICITY].score, 0, 0);

	if (swears) explain_swearing();
	else if (is_ngram_finding(&worst[r.label])) explain_ngrams(&worst[r.label], labels[r.label].reads);
	else explain(&worst[r.label], r.label);
	return tk_verdict(r.action, worst[r.label].score, 200, (uint32_t)(swears ? PROFANITY : r.label) + 1);
}

static uint64_t tk_eval_rule(tk_bytes frame) {
	if (!tk_value(frame, TK_TITLE).n && !tk_value(frame, TK_TEXT).n) return tk_verdict(TK_NONE, 0, 0, 0); /* only images */
	finding worst[LABELS] = {0};
	tk_bytes language = author_language(frame);
	read_item(frame);
	int supported = score_text(group_of(language.p, language.n), worst);
	neutral_checks = 0;
	if (is_worth_doubt(worst)) {
		discount_neutral_words(worst);
		if (supported) discount_collisions(worst);
	}
	if (by_sentence || detect_crisis) find_phrases();
	else reset_allowance();
	if (detect_crisis) find_warning_signs(worst);
	int crisis = detect_crisis && found[CRISIS_PHRASE].n;
	correct_findings(worst, crisis);
	uint32_t excused = (crisis ? USE_SWEARING | USE_SELF : 0) | (allow_swearing ? USE_SWEARING : 0);
	score_ngrams(worst, language, offsets, excused);

	for (int o = 0; o < LABELS; o++) tk_add_label(labels[o].name, (int32_t)worst[o].score);
	if (detect_crisis) tk_add_label("self_harm_intent", self_harm_score());
	if (by_sentence && has_threat_phrase()) tk_add_label("threat_phrase", 10000);
	if (!supported) tk_add_label("unsupported_language", 10000);
	if (!supported && ngrams_cover_text()) tk_add_label("limited_language", 10000);
	if (allow_swearing) tk_add_label("swearing_allowed", 0); /* for the local model; pages hide low scores */

	if (!applies_to(language) || passes(frame)) return tk_verdict(TK_NONE, worst[TOXICITY].score, 0, 0);
	return decide(worst, crisis, supported && !has_ngram_passage());
}

#pragma clang attribute pop
