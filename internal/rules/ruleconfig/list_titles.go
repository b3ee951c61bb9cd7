package ruleconfig

import "slices"

// spamTitles names the lists in configurations of the built-in spam rule whose sets have no names. A list is recognized
// by its signal and a characteristic entry, so the titles also apply to edited and reordered configurations.
var spamTitles = []struct{ signal, entry, title string }{
	{"known-site", "", "Well-known sites"},
	{"promotion", "check out my", "Self-promotion"},
	{"promotion", "check my", "Requests to look"},
	{"promotion", "my videos", "Own videos and music"},
	{"promotion", "my website", "Own website"},
	{"promotion", "on youtube", "Social networks"},
	{"promotion", "subscribe", "Requests to subscribe"},
	{"promotion", "subscribers", "Subscriber counts"},
	{"money", "earn money", "Easy money"},
	{"money", "paypal", "Payments and giveaways"},
	{"money", "gofundme.com", "Fundraising and gig sites"},
	{"money", "per day", "Income claims"},
	{"money", "work from home", "Work from home"},
	{"money", "*?ref=*", "Referral links"},
	{"contact", "my whatsapp", "Contact requests"},
	{"plea", "like this comment", "Requests for likes"},
	{"plea", "please", "Pleading"},
	{"ordinary", "check out the", "Harmless requests"},
	{"ordinary", "subscribe to a", "Harmless subscriptions"},
}

// title returns a name for people that none of the earlier lists of the same kind has.
func (l *List) title(earlier []List) string {
	free := func(title string) bool {
		return !slices.ContainsFunc(earlier, func(other List) bool { return other.Kind == l.Kind && other.Title == title })
	}
	if !l.absent && l.given != "" && free(l.given) {
		return l.given
	}
	for _, t := range spamTitles {
		if !l.absent && t.signal == l.Label && (t.entry == "" || slices.Contains(l.Entries, t.entry)) && free(t.title) {
			return t.title
		}
	}
	switch {
	case l.Name == l.Label:
		return l.Label
	case l.Label == "":
		return "List " + l.Name
	}
	return l.Label + " " + l.Name
}
