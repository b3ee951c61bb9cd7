/* spam: recognizes advertising and begging in comments, posts and tickets.
 *
 * Phrases, links, contact details and style each add points, which count less for an established author. A linear model
 * (model.h) adds points that count toward a hold, but not toward a rejection. See README.md.
 */
#include "evidence.h"
#include "form.h"
#include "message.h"
#include "model.h"
#include "phones.h"
#include "requests.h"
#include "style.h"
#include "../staff.h"
#include "ticketing.h"

enum { SETS = 64 };
enum { SHORT = 24 }; /* bytes, without spaces, of a text that says little beside a phrase */
enum { SENTENCE = 40 }; /* such bytes from which the model counts in full: below, one word can sway it */
enum { STRONG = 20 }; /* points from which a phrase counts as evidence for a rejection */
enum { SCAM = 1500 }; /* the scam probability below which allow_ads takes a text for an ordinary offer */
enum { BLATANT = 100 }; /* points from which a text without a link is called advertising */
enum { EXPLICIT = 40 }; /* points from which a phrase proves its signal */

/* Sets that are no signal: well-known sites; harmless uses of other sets' words, which subtract points; requests; and
 * what a request can promote. */
enum { KNOWN_SITE = SIGNALS, ORDINARY, REQUEST, PROMOTED };

enum { REFUSED_NUMBER = 1, REFUSED_SIGNAL, REFUSED_SETS, REFUSED_ORDER };

/* The settings, with their defaults: points unless said otherwise. */
static int32_t hold = 50, reject = 90;
static int reject_one_phrase = 1; /* 0: a rejection needs two independent phrases */
static int allow_sources; /* the links of an on-topic comment count as one, and not as a newcomer's link */
static int allow_ads;     /* offers, links and contact details are expected */
static int32_t link = 50, more_links = 10, links_only = 10, markup, disguise;
static int32_t contact = 50, shout = 10, repeat = 10;
static int32_t first_link, handle; /* added to model_points: for a link of an author without approved items; an @name */
static int32_t model_points; /* at a probability of 1; 0 turns the model off */
static int32_t known_after = 3, known_percent = 60; /* approved items that make an author known; what points count then */
static int probation; /* approved items do not count while their author is on probation */
static int32_t deep_website; /* 0: the website is a part of the text */
static int32_t script, stray_breaks, form_test, pushed_phone, unrelated_post;
static int32_t rate_items = 20, rate_seconds = 60; /* 0 items: no limit */

static struct { uint8_t signal; int32_t points, if_short; int everyday; } sets[SETS];
static uint32_t set_count;

static int32_t read_set(tk_bytes set) {
	static const struct { const char *name; uint8_t signal; } signals[] = {
		{"promotion", PROMOTION}, {"contact", CONTACT}, {"money", MONEY}, {"plea", PLEA},
		{"known-site", KNOWN_SITE}, {"ordinary", ORDINARY}, {"request", REQUEST}, {"promoted", PROMOTED},
	};
	tk_bytes signal = tk_json_text(tk_json_get(set, "signal"));
	for (uint32_t i = 0; i < sizeof signals / sizeof *signals; i++) {
		if (!tk_is(signal, signals[i].name)) continue;
		sets[set_count].signal = signals[i].signal;
		if (!tk_json_bool(set, "everyday", &sets[set_count].everyday)) return REFUSED_NUMBER;
		if (!tk_json_int(set, "short", 0, 100, &sets[set_count].if_short)) return REFUSED_NUMBER;
		return tk_json_int(set, "points", 0, 100, &sets[set_count].points) ? 0 : REFUSED_NUMBER;
	}
	return REFUSED_SIGNAL;
}

static int32_t tk_init_rule(tk_bytes config) {
	tk_bytes points = tk_json_get(config, "points"), rate = tk_json_get(config, "rate"), key, set;
	if (!tk_json_int(config, "hold", 1, 1000, &hold) || !tk_json_int(config, "reject", 1, 1000, &reject) ||
	    !tk_json_int(config, "known_after", 0, 1000000, &known_after) ||
	    !tk_json_int(config, "known_percent", 0, 100, &known_percent) || !tk_json_int(points, "link", 0, 100, &link) ||
	    !tk_json_int(points, "more_links", 0, 100, &more_links) || !tk_json_int(points, "links_only", 0, 100, &links_only) ||
	    !tk_json_int(points, "contact", 0, 100, &contact) || !tk_json_int(points, "shouting", 0, 100, &shout) ||
	    !tk_json_int(points, "repetition", 0, 100, &repeat) || !tk_json_int(rate, "items", 0, 1000000, &rate_items) ||
	    !tk_json_int(rate, "seconds", 1, 86400, &rate_seconds) || !read_staff(config) ||
	    !tk_json_bool(config, "reject_one_phrase", &reject_one_phrase) ||
	    !tk_json_bool(config, "allow_sources", &allow_sources) || !tk_json_bool(config, "allow_ads", &allow_ads) ||
	    !tk_json_int(points, "first_link", 0, 100, &first_link) || !tk_json_int(points, "handle", 0, 100, &handle) ||
	    !tk_json_int(points, "model", 0, 100, &model_points) || !tk_json_int(points, "markup", 0, 100, &markup) ||
	    !tk_json_bool(config, "probation", &probation) || !tk_json_int(points, "website", 0, 100, &deep_website) ||
	    !tk_json_int(points, "unfamiliar_script", 0, 100, &script) ||
	    !tk_json_int(points, "stray_breaks", 0, 100, &stray_breaks) ||
	    !tk_json_int(points, "form_test", 0, 100, &form_test) ||
	    !tk_json_int(points, "phone_number", 0, 100, &pushed_phone) ||
	    !tk_json_int(points, "unrelated_post", 0, 100, &unrelated_post) ||
	    !tk_json_int(points, "mixed_alphabets", 0, 100, &disguise))
		return REFUSED_NUMBER;
	if (hold > reject) {
		static const char why[] = "hold must not be higher than reject";
		tk_log(TK_ERROR, why, sizeof why - 1);
		return REFUSED_ORDER;
	}
	learn_endings();
	init_model();
	tk_bytes list = tk_json_get(config, "match");
	for (uint32_t at = 0; tk_json_next(list, &at, &key, &set); set_count++) {
		if (set_count == SETS) return REFUSED_SETS;
		int32_t fault = read_set(set);
		if (fault) return fault;
	}
	return 0;
}

/* ---- the verdict ---- */

typedef struct { int32_t points; findings found; } tally;

typedef struct {
	tally firm;
	tally weak;       /* counts only as far as the model agrees */
	tally form;       /* counts toward a hold, but not toward a rejection */
	tally weak_form;  /* likewise, and only as far as the model agrees */
	int corroborated; /* by independent phrases */
} result;

static void add(tally *t, uint32_t signal, int32_t points) {
	if (points <= 0) return;
	t->found.certain |= 1u << signal;
	t->points += points;
}

/* merge adds the findings of another tally, if any of its points count. */
static void merge(tally *t, const tally *other, int32_t points) {
	if (points <= 0) return;
	t->found.certain |= other->found.certain, t->found.suggested |= other->found.suggested;
	t->points += points;
}

/* The links of the title and the text, except those to private addresses and well-known sites. */
typedef struct {
	uint32_t count, in_code;
	int markup, markup_in_code, truncated;
	tk_bytes hosts[SCORED_LINKS]; /* of the first links outside code */
} link_summary;

static void count_links(link_summary *s, document *d, int32_t field) {
	for (uint32_t i = 0; i < set_count; i++) if (sets[i].signal == KNOWN_SITE) mark_known(d, (int32_t)i, field, 0);
	for (const link_span *l = d->found.links; l < d->found.links + d->found.count; l++) {
		if (l->known || is_private(l)) continue;
		if (in_code(d, l->start)) {
			s->in_code++, s->markup_in_code |= in_markup(l);
			continue;
		}
		if (s->count < SCORED_LINKS) s->hosts[s->count] = (tk_bytes){l->host, (uint32_t)(l->host_end - l->host)};
		s->count++, s->markup |= in_markup(l) || repeats_label(l, d->text.p);
	}
	s->in_code += d->found.candidates >= MAX_CANDIDATES; /* a domain may have been missed */
	s->truncated |= d->found.truncated;
}

/* A field is the title or the text. */
typedef struct { int32_t id; tk_bytes original; document *parsed; request_list ignored; int before_website; } field;

/* within reports whether a match is in a field. The host also searches the website, which follows the text. */
static int within(const field *f, int64_t hit) {
	return hit >= 0 && (!f->before_website || (uint32_t)hit < f->original.n);
}

/* promotes reports whether a field has contact details, names something to promote, or has a strong phrase beside its
 * requests. */
static int promotes(const field *f) {
	if (f->parsed->found.addresses || points_to_handle(&f->ignored, f->original)) return 1;

	for (uint32_t i = 0; i < set_count; i++) {
		if (sets[i].signal == PROMOTED && within(f, tk_match((int32_t)i, f->id))) return 1;

		int strong = sets[i].signal < SIGNALS && sets[i].points >= STRONG;
		if (strong && within(f, match_beside(&f->ignored, (int32_t)i, f->id))) return 1;
	}
	return 0;
}

/* ignore_bare_requests hides the requests of the fields from the phrases and the model, unless a field promotes
 * something. */
static void ignore_bare_requests(field *fields, const field *end) {
	uint32_t count = 0;
	for (field *f = fields; f < end; f++) {
		for (uint32_t i = 0; i < set_count; i++)
			if (sets[i].signal == REQUEST) add_requests(&f->ignored, (int32_t)i, f->id);
		count += f->ignored.count;
	}
	if (!count) return;

	int promoting = 0;
	for (const field *f = fields; f < end && !promoting; f++) promoting = promotes(f);

	for (field *f = fields; f < end; f++) {
		if (promoting) f->ignored.count = 0;
		for (uint32_t i = 0; i < f->ignored.count; i++)
			hidden_phrases[hidden_count++] = request_words(f->original, f->ignored.at[i].offset);
	}
}

static void score_phrases(result *r, field f, const style *s, uint32_t links) {
	tally firm = {0}, weak = {0};
	uint32_t starts[SETS], strong = 0;
	int32_t discount = 0;
	for (uint32_t i = 0; i < set_count; i++) {
		uint32_t signal = sets[i].signal;
		int32_t points = sets[i].points + (s->solid <= SHORT ? sets[i].if_short : 0);
		if (!points || (signal >= SIGNALS && signal != ORDINARY)) continue;
		int64_t hit = match_beside(&f.ignored, (int32_t)i, f.id);
		if (!within(&f, hit)) continue;
		if (signal == ORDINARY) {
			if (!in_code(f.parsed, position(f.parsed, (uint32_t)hit))) discount += points;
			continue;
		}
		if (sets[i].points >= STRONG) starts[strong++] = (uint32_t)hit;
		int explicit = points >= EXPLICIT && signal != CONTACT; /* "on WhatsApp" gives no contact details */
		int needs_model = sets[i].everyday ? allow_ads || !(links && explicit) : allow_ads && signal == PROMOTION;
		tally *t = needs_model ? &weak : &firm;
		t->points += points;
		*(explicit ? &t->found.certain : &t->found.suggested) |= 1u << signal;
	}
	if (firm.points + weak.points <= discount) return;
	merge(&r->firm, &firm, firm.points - higher(discount - weak.points, 0));
	merge(&r->weak, &weak, weak.points - discount);
	r->corroborated |= strong > 1 && independent(f.original, starts, strong);
}

static void score_links(result *r, const link_summary *s, const style *prose, int sources) {
	int32_t extra = sources || !s->count ? 0 : (int32_t)(s->count > 4 ? 3 : s->count - 1) * more_links;
	/* If one link is enough for a hold, the operator wants to see every link, also in code. */
	if (s->count || s->in_code) add(s->count || link >= hold ? &r->firm : &r->weak, LINK, link + extra);
	if (s->truncated && link) add(&r->firm, LINK, hold); /* the unexamined links could be anything */
	if (s->count && !prose->has_words) add(&r->firm, LINKS_ONLY, links_only);
	if (s->markup || s->markup_in_code) add(s->markup ? &r->firm : &r->weak, MARKUP, markup);
}

/* take_website removes the author's website from the text. It returns the link, unless it is to a private address or a
 * well-known site. If one link is enough for a hold, the operator wants to see every link, so the website stays. */
static const link_span *take_website(tk_bytes frame, field *text) {
	static document website;
	static uint8_t buffer[2 * PADDED(MAX_WEBSITE)];
	if (!deep_website || link >= hold || !tk_has_website(frame) || text->original.n > MAX_TEXT) return 0;

	tk_bytes body = text->original;
	tk_bytes address = last_scheme(split_website(&body));
	uint32_t offset = (uint32_t)(address.p - body.p);
	parse(&website, address, buffer, MAX_WEBSITE);
	if (!website.found.count) return 0;

	text->original = body;
	text->before_website = 1;
	for (uint32_t i = 0; i < set_count; i++) {
		if (sets[i].signal == KNOWN_SITE) mark_known(&website, (int32_t)i, TK_TEXT, offset);
	}
	const link_span *l = website.found.links;
	return l->known || is_private(l) ? 0 : l;
}

/* names_product reports whether the author's name or website has an explicit phrase about money. */
static int names_product(const field *text) {
	for (uint32_t i = 0; i < set_count; i++) {
		if (sets[i].signal != MONEY || sets[i].points < EXPLICIT) continue;
		int64_t hit = tk_match((int32_t)i, text->id);
		if ((hit >= 0 && !within(text, hit)) || tk_match((int32_t)i, TK_AUTHOR_NAME) >= 0) return 1;
	}
	return 0;
}

/* score_website scores a website, and the stray breaks beside it. People also have short links, stray breaks and
 * unusual names, so each of these needs a second sign, or the model's agreement. */
static void score_website(result *r, const field *text, const link_span *website, tk_bytes name, stray_summary s) {
	website_kind kind = classify_website(website, name);
	int advertises = kind == DEEP_LINK || (kind == SHORT_LINK && is_link_label(name)) ||
	                 (is_url(name) && !is_profile(website)) || names_product(text);
	if (!allow_ads && (advertises || kind == SHORT_LINK))
		add(advertises ? &r->form : &r->weak_form, WEBSITE, deep_website);
	if (!s.doubled && !s.in_sentence) return;

	int repeated = s.in_sentence && s.count > 1 && s.has_long_line;
	int confirmed = repeated || kind != PERSONAL_PAGE || (s.in_sentence && !is_plain_name(name));
	add(confirmed ? &r->form : &r->weak_form, BREAKS, stray_breaks);
}

/* score_form adds the signals that apply only to authors whom neither time nor a moderator has made known. */
static void score_form(result *r, tk_bytes frame, const field *text, const link_span *website, uint32_t links) {
	if (is_probe(frame, text->original)) add(&r->form, PROBE, form_test);
	if (!website && !links) return;

	if (tk_unfamiliar_script(frame)) add(&r->form, SCRIPT, script);
	if (links && !allow_ads && tk_unfamiliar_topic(frame)) add(&r->form, TOPIC, unrelated_post);

	stray_summary s = find_stray_breaks(text->parsed);
	if (links && s.doubled) {
		add(s.count > 2 ? &r->form : &r->weak_form, BREAKS, stray_breaks);
		s = (stray_summary){0}; /* they count once */
	}
	if (website) score_website(r, text, website, tk_value(frame, TK_AUTHOR_NAME), s);
}

static void score_style(tally *t, const style *s) {
	if (s->letters >= 20 && s->upper * 10 > s->letters * 7) add(t, SHOUTING, shout);
	if (s->repeats) add(t, REPETITION, repeat);
}

/* agreement is the share of weak points that counts, from 0 to 10000: none up to a spam probability of 20%, and all from
 * 40%. */
static int32_t agreement(int32_t probability) {
	return probability <= 2000 ? 0 : probability >= 4000 ? 10000 : 5 * (probability - 2000);
}

static int too_fast(void) {
	return rate_items > 0 && tk_counter_add(1, TK_AUTHOR, 1, rate_seconds) > rate_items;
}

/* verdict decides on the firm points and the model's, of which a percentage counts. */
static uint64_t verdict(const result *r, int32_t from_model, int32_t percent, uint32_t links) {
	int32_t without_model = r->firm.points * percent / 100, points = (r->firm.points + from_model) * percent / 100;
	int by_model = without_model + r->form.points < hold;
	points += r->form.points;
	findings found = r->firm.found;
	found.certain |= r->form.found.certain;
	if (found.certain & 1u << TOPIC) found.certain &= ~(1u << LINK); /* its clause names the link */
	if (points < hold) found = (findings){0};
	if (!links && r->firm.points < BLATANT) found = in_doubt(found); /* "check out my app" */
	if (by_model && points >= hold) found.certain |= 1u << MODEL;
	if (too_fast()) found.certain |= 1u << RATE, points = higher(points, hold); /* no score band may release a flood */
	uint32_t score = (uint32_t)(points > 100 ? 100 : points) * 100;
	if (points < hold) return tk_verdict(TK_NONE, score, 0, 0);
	uint32_t action = without_model >= reject && (reject_one_phrase || r->corroborated) ? TK_REJECT : TK_HOLD;
	return tk_verdict(action, score, action == TK_REJECT ? 150 : 80, report(found, links, action));
}

static uint64_t tk_eval_rule(tk_bytes frame) {
	static document title, text;
	static uint8_t title_buffer[2 * PADDED(MAX_TITLE)], text_buffer[2 * PADDED(MAX_TEXT)];
	if (passes(frame)) return TK_OK;
	field fields[] = {
		{.id = TK_TEXT, .original = tk_value(frame, TK_TEXT), .parsed = &text},
		{.id = TK_TITLE, .original = tk_value(frame, TK_TITLE), .parsed = &title},
	};
	const link_span *website = take_website(frame, &fields[0]);
	parse(&text, fields[0].original, text_buffer, MAX_TEXT);
	parse(&title, fields[1].original, title_buffer, MAX_TITLE);
	const field *end = fields + (title.text.n ? 2 : 1);
	result r = {0};
	style prose = {0};
	link_summary links = {0};
	for (const field *f = fields; f < end; f++) measure(f->parsed->prose, &prose), count_links(&links, f->parsed, f->id);

	hidden_count = 0;
	int may_lead_elsewhere = links.count || links.in_code || prose.handles || fields[0].original.n > MAX_TEXT;
	if (!may_lead_elsewhere) ignore_bare_requests(fields, end);

	for (const field *f = fields; f < end; f++) score_phrases(&r, *f, &prose, links.count);
	int sources = allow_sources && tk_on_topic_link(frame);
	score_links(&r, &links, &prose, sources);
	score_style(allow_ads ? &r.weak : &r.firm, &prose);
	if (is_disguised(&prose) || tk_mixed_alphabets(frame)) add(&r.firm, DISGUISE, disguise);

	uint64_t approved = probation && tk_on_probation(frame) ? 0 : tk_number(frame, TK_APPROVED);
	int known = approved >= (uint64_t)known_after;
	int newcomer = !known && !tk_vouched(frame);
	if (newcomer) score_form(&r, frame, &fields[0], website, links.count);
	if (newcomer && pushed_phone && !allow_ads && pushes_phone(&title, &text)) add(&r.form, PHONE, pushed_phone);

	/* Beside a phrase such as flattery, or keywords as the name, even a home page counts as a link. */
	int has_phrase = r.weak.points > 0 || r.firm.found.suggested;
	if (website && !links.count && ((newcomer && has_phrase) || is_link_label(tk_value(frame, TK_AUTHOR_NAME)))) {
		links.hosts[links.count++] = (tk_bytes){website->host, (uint32_t)(website->host_end - website->host)};
		add(&r.firm, WEBSITE, link);
	}
	int besides_link = links.count && link >= contact; /* a second way to reach someone is little more evidence */
	if (text.found.addresses || title.found.addresses) add(besides_link ? &r.weak : &r.firm, CONTACT, contact);

	int use_model = model_points && fields[0].original.n <= MAX_TEXT; /* longer texts need the fuel for phrases */
	int32_t probability = use_model ? highest_probability(SPAM_MODEL, &title, &text, links.hosts, links.count) : 0;
	if (allow_ads && probability && highest_probability(SCAM_MODEL, &title, &text, links.hosts, links.count) < SCAM)
		probability = 0;
	merge(&r.firm, &r.weak, use_model ? r.weak.points * agreement(probability) / 10000 : r.weak.points);
	merge(&r.form, &r.weak_form, r.weak_form.points * agreement(probability) / 10000);
	int32_t weight = model_points + (links.count && !approved && !sources ? first_link : 0) + (prose.handles ? handle : 0);
	if (prose.solid < SENTENCE && !r.firm.points && !text.code_count) weight = weight * (int32_t)prose.solid / SENTENCE;
	int32_t percent = known ? known_percent : 100;
	return verdict(&r, (weight * probability + 5000) / 10000, percent, links.truncated ? MAX_LINKS : links.count);
}
