// Package adapters serves the Moderation API in protocols that other software already speaks: OpenAI's moderation
// endpoint, and the callbacks of the Synapse module synapse-http-antispam. An adapter only translates. Authentication,
// quotas and evaluation are those of the Moderation API, and package edge writes each protocol's errors.
package adapters

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/moderation"
)

// Handlers serve the adapters' routes.
type Handlers struct{ moderation *moderation.Handlers }

// New returns handlers that translate to the given Moderation API.
func New(m *moderation.Handlers) *Handlers { return &Handlers{m} }

// evaluate returns one verdict for each item. Other protocols accept texts that the Moderation API refuses, so an item
// is evaluated in [partsOf], and is allowed if it has none.
func (g *Handlers) evaluate(c *edge.Call, meta domain.Meta, items []moderation.Item,
	authors moderation.Authorship) ([]api.Verdict, error) {
	parts := make([]moderation.Item, 0, len(items))
	owners := make([]int, 0, len(items))
	for i, item := range items {
		for n, part := range partsOf(item) {
			if n > 0 {
				part.ID = item.ID + "#" + strconv.Itoa(n+1)
				part.Images = nil
			}
			parts, owners = append(parts, part), append(owners, i)
		}
	}
	verdicts, err := g.moderation.Evaluate(c, meta, parts, authors)
	if err != nil {
		return nil, err
	}
	out := make([]api.Verdict, len(items))
	for i := range out {
		if n := count(owners, i); n > 0 {
			out[i], verdicts, owners = merge(verdicts[:n]), verdicts[n:], owners[n:]
		} else {
			out[i].Action = domain.ActionAllow.String()
		}
	}
	return out, nil
}

// partsOf cuts an item into parts that rules can read whole. An empty item has none, unless it is a chat event.
func partsOf(item moderation.Item) (parts []moderation.Item) {
	add := func(text string, chat *domain.ChatEvent) {
		item.Text = text
		item.Chat = chat
		parts = append(parts, item)
	}
	texts := split(item.Text, domain.MaxBody)
	chat := item.Chat
	var names, addresses []string
	if chat != nil && len(item.Text)+len(chat.Names)+len(chat.Addresses)+len("\n\n") > domain.MaxBody {
		names, addresses = split(chat.Names, domain.MaxBody), split(chat.Addresses, domain.MaxBody)
		chat = &domain.ChatEvent{Hold: chat.Hold}
	}
	if len(texts) == 0 && (len(item.Images) > 0 || chat != nil) {
		texts = []string{""}
	}
	for _, text := range texts {
		add(text, chat)
	}
	for _, s := range names {
		add("", &domain.ChatEvent{Names: s})
	}
	for _, s := range addresses {
		add("", &domain.ChatEvent{Addresses: s})
	}
	return parts
}

// count returns how many values at the start of a list equal v.
func count(list []int, v int) (n int) {
	for n < len(list) && list[n] == v {
		n++
	}
	return n
}

// overlap is how many bytes of a part the next one repeats at most, so that rules read a phrase at the cut whole.
const overlap = 400

// split cuts a text into overlapping parts of at most limit characters, which must exceed 2*overlap. It cuts at white
// space where it can, because half a word can be another word. An empty text has no parts.
func split(text string, limit int) (parts []string) {
	for len(text) > limit && utf8.RuneCountInString(text[:min(len(text), utf8.UTFMax*(limit+1))]) > limit {
		end := 0
		for range limit {
			_, size := utf8.DecodeRuneInString(text[end:])
			end += size
		}
		next := end - overlap
		for !utf8.RuneStart(text[next]) {
			next++
		}
		if i := strings.LastIndexFunc(text[end-overlap/4:end], unicode.IsSpace); i >= 0 {
			end += i - overlap/4
		}
		if i := strings.IndexFunc(text[next:next+overlap/4], unicode.IsSpace); i >= 0 {
			next += i
		}
		parts = append(parts, text[:end])
		text = text[next:]
	}
	if text != "" {
		parts = append(parts, text)
	}
	return parts
}

// severity lists the actions from the most lenient to the strictest.
var severity = []string{"allow", "flag", "hold", "reject"}

// merge returns the strictest of the verdicts about a text's parts, with the highest score of each label. It has no
// places if there are several parts.
func merge(parts []api.Verdict) api.Verdict {
	if len(parts) == 1 {
		return parts[0]
	}
	out := slices.MaxFunc(parts, func(a, b api.Verdict) int {
		return slices.Index(severity, a.Action) - slices.Index(severity, b.Action)
	})
	out.Labels = nil
	out.Places = nil
	out.Images = parts[0].Images
	for _, part := range parts {
		for _, l := range part.Labels {
			if i := slices.IndexFunc(out.Labels, func(o api.VerdictLabel) bool { return o.Name == l.Name }); i >= 0 {
				out.Labels[i].Score = max(out.Labels[i].Score, l.Score)
			} else {
				out.Labels = append(out.Labels, l)
			}
		}
	}
	return out
}

// stops reports whether a verdict keeps content from being published.
func stops(v *api.Verdict) bool { return v.Action == "hold" || v.Action == "reject" }
