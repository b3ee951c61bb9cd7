/* message.h: the labels, the reason code and the message to the author. */
#ifndef MESSAGE_H
#define MESSAGE_H

#include "ticketing.h"

/* Signals. The reason code is the lowest one that was found, counted from 1. */
enum { PROMOTION, LINK, LINKS_ONLY, CONTACT, MONEY, PLEA, SHOUTING, REPETITION, RATE, MODEL, MARKUP, DISGUISE,
	WEBSITE, SCRIPT, BREAKS, PROBE, PHONE, TOPIC, SIGNALS };

static const struct { const char *label, *clause; } signal_texts[SIGNALS] = {
	[PROMOTION] = {"promotion", "asks people to visit, watch or follow something"},
	[LINK] = {"link", "contains a link"},
	[LINKS_ONLY] = {"mostly-links", "has no text beside links"},
	[CONTACT] = {"contact", "gives contact details"},
	[MONEY] = {"money", "mentions money or gifts"},
	[PLEA] = {"plea", "begs for attention"},
	[SHOUTING] = {"shouting", "is mostly in capitals"},
	[REPETITION] = {"repetition", "repeats itself"},
	[RATE] = {"rate", "is one of many sent in a short time"},
	[MODEL] = {"spam-like", "resembles known spam"},
	[MARKUP] = {"link-markup", "formats a link as spam often does"},
	[DISGUISE] = {"mixed-alphabets", "mixes alphabets within words"},
	[WEBSITE] = {"website", "has a link in the website field that may be advertising"},
	[SCRIPT] = {"unfamiliar-script", "uses a writing system that is rare here"},
	[BREAKS] = {"stray-breaks", "breaks lines as spam programs do"},
	[PROBE] = {"form-test", "resembles an automated test of the form"},
	[PHONE] = {"phone-number", "draws attention to a phone number"},
	[TOPIC] = {"unrelated-post", "links to a website that is new here and differs from the usual topics"},
};

/* Sets of signals, with one bit for each. */
typedef struct {
	uint32_t certain;
	uint32_t suggested; /* by a phrase that does not prove the signal's clause, as "Facebook" suggests promotion */
} findings;

/* These signals alone get a message that only announces the review, and is no reason for a later rejection. */
enum { HARMLESS = 1 << LINK | 1 << LINKS_ONLY | 1 << CONTACT | 1 << RATE };
enum { REQUESTS = 1 << PROMOTION | 1 << PLEA };

static findings in_doubt(findings f) { return (findings){f.certain & ~REQUESTS, f.suggested | (f.certain & REQUESTS)}; }

/* report sends the labels and the message, and returns the reason code. Unless the content is rejected, only an explicit
 * phrase justifies calling it advertising. */
static uint32_t report(findings f, uint32_t links, uint32_t action) {
	const char *clauses[SIGNALS + 1];
	uint32_t n = 0, all = f.certain | f.suggested;
	int explicit = (f.certain & REQUESTS) != 0;
	if (f.suggested & ~f.certain && !explicit) clauses[n++] = "has wording that is common in spam";
	for (uint32_t i = 0; i < SIGNALS; i++) {
		if (all >> i & 1) tk_add_label(signal_texts[i].label, 10000);
		if (f.certain >> i & 1) clauses[n++] = i == LINK && links > 1 ? "contains several links" : signal_texts[i].clause;
	}
	tk_text t = {.n = 0};
	if (explicit || action == TK_REJECT) tk_add(&t, "It looks like advertising: it ");
	else if (all & ~HARMLESS) tk_add(&t, "Flagged because it ");
	else tk_add(&t, all == 1u << RATE ? "It " : "A moderator will check it first: it ");
	for (uint32_t i = 0; i < n; i++) {
		tk_add(&t, clauses[i]);
		tk_add(&t, i + 1 == n ? "." : i + 2 == n ? " and " : ", ");
	}
	tk_send_detail(&t);
	return (uint32_t)__builtin_ctz(all) + 1;
}

#endif
