package rules_test

import (
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/rules"
)

func topicItem(title, text string) *domain.Item {
	item := newItem(text)
	item.Kind = domain.KindPost
	item.Title = title
	return item
}

func pushesPhone(j domain.Judge, item *domain.Item) bool {
	o := j.Judge(item, nil).Outcomes[0]
	return o.Action == domain.ActionHold && slices.Contains(o.Labels, "phone-number")
}

func twice(number string) string {
	return "The fare depends on its class, " + number + ". Ask the desk within a month, " + number + "."
}

func TestSpamHoldsAPushedPhoneNumber(t *testing.T) {
	j := open(t, "spam", "")
	for _, number := range []string{
		"1-855-555-0138", "(855) 555-0138", "855.555.0138", "18555550138", "1 (212) 555 0138", "+1 855 555 01 38",
		"1→855→555→0138", "1|855|555|0138", "[1]-[855]-[555]-[0138]", "1☎️855☎️555☎️0138", "1 ✈ 855 ✈ 555 ✈ 0138",
		"1-855-555-O138", "+1*855*555*0138", "𝟏-𝟖𝟓𝟓-𝟓𝟓𝟓-𝟎𝟏𝟑𝟖", "１－８５５－５５５－０１３８", "1-855-555-0\u200b138",
		"1️⃣8️⃣5️⃣5️⃣5️⃣5️⃣5️⃣0️⃣1️⃣3️⃣8️⃣", "①-⑧⑤⑤-⑤⑤⑤-⓪①③⑧", "1 8 5 5 5 5 5 0 1 3 8", "1_855_555_0138",
		"1-855-555-0138 24/7", "+44 20 7946 0138", "020 7946 0138", "+91 98765 43210", "98765-43210",
		"09876-543210", "09876-54-3210", "9876--543--210", "91/-9876-543-210", "helpline 9876543210", "call18555550138now",
		"+١-٨٥٥-٥٥٥-٠١٣٨", "+۱-۸۵۵-۵۵۵-۰۱۳۸", "+९१ ९८७६५ ४३२१०", "+❶-❽❺❺-❺❺❺-⓿❶❸❽", "1̶-̶8̶5̶5̶-̶5̶5̶5̶-̶0̶1̶3̶8̶",
		"+1 -->> 855 -->> 555 -->> 0138",
	} {
		if !pushesPhone(j, topicItem("["+number+"] Is a missed flight refunded?", bugReport)) {
			t.Errorf("%s is published in a title", number)
		}
		if !pushesPhone(j, topicItem("Is a missed flight refunded?", twice(number))) {
			t.Errorf("%s is published twice in a text", number)
		}
	}

	for _, text := range []string{
		"The desk is at (855) 555-0138. You can also try +1 855 555 0138 at night.",
		"The desk answers at 1→855→555→0138 on weekdays.",
		"1-855-555-0138 1-855-555-0138",
		twice("1-855-555-0138") + strings.Repeat(" "+bugReport, 13<<10/len(bugReport)),
	} {
		if !pushesPhone(j, newItem(text)) {
			t.Errorf("%q is published", text)
		}
	}
}

func TestSpamIgnoresOtherNumbers(t *testing.T) {
	j := open(t, "spam", "")
	for _, number := range []string{
		"2026-01-04 12:30:45", "1767528000", "1767528000123", "20260104123045", "978-3-16-148410-0", "0-306-40615-2",
		"192.168.100.200", "203.120.255.101", "4294967295", "2147483647", "10.0.19045.3803", "2,500,000,000",
		"3.14159265358", "52.5200066, 13.4049540", "256 512 1024", "1 2 3 4 5 6 7 8 9 10", "0x7812345678",
		"order number 9876543210", "04.01.2026 12:30", "`1-855-555-0138`", "https://example.com/855-555-0138",
		"+0.12345678901", "9999999999", "7500000000", "8589934592", "run 7412589630", "callback7412589630",
	} {
		if pushesPhone(j, topicItem("Why do I get "+number+"?", twice(number))) {
			t.Errorf("%s counts as a phone number", number)
		}
	}

	for _, text := range []string{
		"The library answers at 212-555-0138 on weekdays.",
		"The library answers at +1 212 555 0138 (tel:+12125550138) on weekdays.",
		"The library is at 212-555-0138, and the museum at 212-555-0139.",
	} {
		if o := j.Judge(newItem(text), nil).Outcomes[0]; o.Action != domain.ActionNone {
			t.Errorf("%q: %v", text, o.Labels)
		}
	}
}

func TestSignalsOfForumsSpareKnownAuthorsAndClassifieds(t *testing.T) {
	defaults := string(rules.Named("spam").Config)
	phone := topicItem("Oak table, 212-555-0138", bugReport)
	article := topicItem("Oak tables", "Oak darkens with age, as https://tables.example/oak explains.")
	article.EnsureSignals().UnfamiliarTopic = true

	j := open(t, "spam", "")
	classifieds := open(t, "spam", strings.Replace(defaults, "{", `{"allow_ads": true,`, 1))
	configured := open(t, "spam", strings.Replace(defaults, `"phone_number": 30, "unrelated_post": 30`, `"link": 19`, 1))
	for _, item := range []*domain.Item{phone, article} {
		known := *item
		known.Counts.Approved = 3
		got := []domain.Action{
			j.Judge(item, nil).Outcomes[0].Action,
			j.Judge(&known, nil).Outcomes[0].Action,
			classifieds.Judge(item, nil).Outcomes[0].Action,
			configured.Judge(item, nil).Outcomes[0].Action,
		}
		if !slices.Equal(got, []domain.Action{domain.ActionHold, domain.ActionNone, domain.ActionNone, domain.ActionNone}) {
			t.Errorf("%q: %v", item.Title, got)
		}
	}
}
