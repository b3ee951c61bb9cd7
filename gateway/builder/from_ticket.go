package builder

import (
	"slices"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/links"
	"ticketing/internal/text/lists"
	"ticketing/internal/text/words"
)

const (
	suggestedDomains = 5
	suggestedWords   = 3
	// longestWord is the length in characters above which a run of letters is taken for text without spaces.
	longestWord = 20
)

// draftFromTicket suggests a rule that matches the ticket's content, which becomes the rule's first test.
func (g *Handlers) draftFromTicket(c *edge.Call, ticket string) (*draft, error) {
	when, decision, err := g.SuggestConditions(c, ticket)
	if err != nil {
		return nil, err
	}
	d := draftOf(&conditions.Rule{When: when})
	d.Marks[decision.String()] = true
	return d, nil
}

// SuggestConditions returns conditions that match a ticket's content, and the ID of a decision about that content.
// It is NotFound if the caller cannot handle the ticket.
func (g *Handlers) SuggestConditions(c *edge.Call, ticket string) (when conditions.Node, decision domain.ID, _ error) {
	const op = "builder.SuggestConditions"
	id, err := edge.OptionalID(ticket)
	if err != nil {
		return when, decision, err
	}
	t, err := g.Services.Tickets.Ticket(c.Context(), id)
	if err != nil {
		return when, decision, domain.Wrap(op, err)
	}
	if t.Subject.IsZero() || !t.HandledBy(c.Caller.Principal()) {
		return when, decision, edge.NotFound()
	}
	decisions, err := g.Services.Moderation.Decisions(c.Context(), t.Author, t.Subject)
	if err != nil {
		return when, decision, domain.Wrap(op, err)
	}
	i := slices.IndexFunc(decisions, func(d domain.Decision) bool { return d.Rev == t.Rev })
	if i < 0 {
		return when, decision, edge.NotFound()
	}
	item, err := g.contentOf(c, decisions[i].ID)
	if err != nil {
		return when, decision, err
	}
	return suggest(&item), decisions[i].ID, nil
}

// suggest returns conditions on an item's link domains, or else on its longest words, and on a new author's age.
func suggest(item *domain.Item) conditions.Node {
	text := item.Title + "\n" + item.Text
	var all []conditions.Node
	if domains := domainsOf(text); domains != nil {
		all = append(all, leaf(conditions.FieldLinkDomain, conditions.OpInDomains, domains))
	} else {
		all = wordConditions(text)
	}
	for _, days := range []int{1, 2, 7, 30} {
		if item.AuthorAge < (time.Duration(days) * 24 * time.Hour).Milliseconds() {
			all = append(all, leaf(conditions.FieldAge, conditions.OpLess, days*24))
			break
		}
	}
	return conditions.Node{All: all}
}

func domainsOf(text string) (all []string) {
	for _, l := range links.Find(text) {
		name, err := lists.Domain(l.Host())
		if err == nil && !slices.Contains(all, name) && len(all) < suggestedDomains {
			all = append(all, name)
		}
	}
	return all
}

// wordConditions returns a condition for each of the longest words, which tend to be the most specific.
func wordConditions(text string) (all []conditions.Node) {
	longest := words.Split(strings.ToLower(text))
	slices.SortFunc(longest, func(a, b string) int {
		if len(a) != len(b) {
			return len(b) - len(a)
		}
		return strings.Compare(a, b)
	})
	longest = slices.Compact(longest)
	for _, word := range longest[:min(len(longest), suggestedWords)] {
		op := conditions.OpContainsWord
		if chars := []rune(word); len(chars) > longestWord {
			op = conditions.OpContains
			word = string(chars[:longestWord])
		}
		all = append(all, leaf(conditions.FieldContent, op, word))
	}
	if all == nil {
		all = append(all, leaf(conditions.FieldContent, conditions.OpContains, nil))
	}
	return all
}
