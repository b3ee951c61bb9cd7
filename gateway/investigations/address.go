package investigations

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/builder"
	"ticketing/gateway/conditionform"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
	"ticketing/internal/rules/conditions"
	"ticketing/internal/text/words"
)

const (
	investigatePath = "/moderation/investigate"
	// maxAddress bounds a search's URL in bytes. The headers of a request may carry it three times.
	maxAddress = 4_000
)

// An address is a search as the Investigate page's URL has it, so that it can be shared.
type address struct {
	api.InvestigationFilter
	space string
}

// parseAddress reads a search from query parameters or form fields.
func parseAddress(c *edge.Call, get func(name string) string) (address, error) {
	var faults domain.Fields
	a := address{
		space: c.Slug(),
		InvestigationFilter: api.InvestigationFilter{
			When:        json.RawMessage(get("when")),
			Words:       strings.TrimSpace(get("words")),
			Rule:        get("rule"),
			AllSpaces:   get("all") != "" && get("all") != "0",
			ExceptStaff: get("members") != "",
		},
	}
	if status := get("status"); status != "" && a.Status.UnmarshalText([]byte(status)) != nil {
		faults.Add("status", "Choose a status from the list.")
	}
	timestamp := func(name string) time.Time {
		for _, layout := range [...]string{time.RFC3339, web.FormTime} {
			if t, err := time.Parse(layout, get(name)); err == nil {
				return t
			}
		}
		if get(name) != "" {
			faults.Add(name, "Enter a date and a time, or leave this field empty.")
		}
		return time.Time{}
	}
	a.From, a.To = timestamp("from"), timestamp("to")
	a.Only, a.Except = parseIDs(&faults, get("only")), parseIDs(&faults, get("except"))
	return a, faults.Err()
}

// parseIDs reads IDs that are separated by spaces.
func parseIDs(faults *domain.Fields, list string) (ids []domain.ID) {
	for text := range strings.FieldsSeq(list) {
		id, err := domain.ParseID(text)
		if err != nil {
			faults.Add("words", "The selection in this link is not valid. Search again.")
			return nil
		}
		ids = append(ids, id)
	}
	return ids
}

// queryAddress is parseAddress for the query string.
func queryAddress(c *edge.Call) (address, error) {
	var bad error
	a, err := parseAddress(c, func(name string) string {
		value, err := c.Query(name)
		bad = cmp.Or(bad, err)
		return value
	})
	if a.Browses() && !c.QueryArgs().Has("all") {
		a.AllSpaces = a.space == domain.FirstSpace
	}
	return a, cmp.Or(bad, err)
}

// addressOf returns the search that a bulk action has acted on.
func addressOf(q *domain.Investigation) address {
	return address{
		space: q.Space,
		InvestigationFilter: api.InvestigationFilter{
			When:        q.When,
			Words:       q.Words,
			Status:      q.Status,
			Rule:        q.Rule,
			From:        q.From,
			To:          q.To,
			AllSpaces:   q.AllSpaces,
			ExceptStaff: q.ExceptStaff,
			Only:        q.Only,
			Except:      q.Except,
		},
	}
}

// Browses reports whether there are neither words nor conditions. A bulk action then needs a list of items.
func (a address) Browses() bool { return len(a.When) == 0 && a.Words == "" }

// HasPeriod reports whether the address limits the time of writing.
func (a address) HasPeriod() bool { return !a.From.IsZero() || !a.To.IsZero() }

// needsSearch reports whether the address filters by more than space and time.
func (a address) needsSearch() bool {
	return !a.Browses() || a.Status != 0 || a.Rule != "" || a.ExceptStaff
}

// searchable returns the address with a condition, which searches and bulk actions require.
func (a address) searchable() address {
	if a.Browses() {
		a.When = json.RawMessage(web.AllContent)
	}
	return a
}

// Fields is the inverse of parseAddress.
func (a address) Fields() url.Values {
	q := url.Values{}
	add := func(name, value string, set bool) {
		if set && value != "" {
			q.Set(name, value)
		}
	}
	add("when", string(a.When), true)
	add("words", a.Words, true)
	add("rule", a.Rule, true)
	add("status", a.Status.String(), a.Status != 0)
	add("from", a.From.UTC().Format(time.RFC3339Nano), !a.From.IsZero())
	add("to", a.To.UTC().Format(time.RFC3339Nano), !a.To.IsZero())
	add("all", "1", a.AllSpaces)
	add("all", "0", !a.AllSpaces && a.Browses() && a.space == domain.FirstSpace)
	add("members", "1", a.ExceptStaff)
	add("only", strings.Trim(fmt.Sprint(a.Only), "[]"), true)
	add("except", strings.Trim(fmt.Sprint(a.Except), "[]"), true)
	return q
}

// URL returns the search's address, with pairs of further parameters.
func (a address) URL(more ...string) string {
	return linkIn(a.space, investigatePath, a.Fields(), more...)
}

func linkIn(space, path string, q url.Values, more ...string) string {
	for i := 0; i < len(more); i += 2 {
		q.Set(more[i], more[i+1])
	}
	if space != domain.FirstSpace {
		q.Set("space", space)
	}
	return strings.TrimSuffix(path+"?"+q.Encode(), "?")
}

// RuleURL opens the rule builder with the search's words and conditions.
func (a address) RuleURL() string {
	when, _ := conditionsOf(&a.InvestigationFilter) // the search has run, so they are valid
	return linkIn(a.space, builder.Path+"/edit", url.Values{"when": {string(encodeWhen(when))}})
}

// PrefixURL returns the search in which the words also match longer words, or "" if they do already.
func (a address) PrefixURL() string {
	if a.Words = words.PrefixQuery(a.Words); a.Words == "" {
		return ""
	}
	return a.URL()
}

// with returns the search narrowed by a leaf.
func (a address) with(field, op, value string) address {
	n := conditions.Node{All: []conditions.Node{}}
	if len(a.When) > 0 {
		n, _ = conditionform.ParseJSON(a.When)
	}
	a.When = encodeWhen(narrowed(n, field, op, value))
	return a
}

func encodeWhen(n conditions.Node) json.RawMessage {
	text, _ := json.Marshal(n) // decoded values can always be encoded
	return text
}
