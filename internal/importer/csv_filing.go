package importer

import (
	"fmt"
	"slices"
	"strings"

	"ticketing/api"
	"ticketing/internal/textfile"
)

// filing is the category and the tags that a row gives its topic.
type filing struct {
	line     int
	category string
	tags     api.RowTags
	reported bool // a later row has differed
}

func (x *table) filingOf(r textfile.Row) filing {
	return filing{
		line:     r.Line(),
		category: strings.Clone(strings.TrimSpace(valueOrNothing(r, x.category))),
		tags:     tagsIn(strings.Clone(valueOrNothing(r, x.tags))),
	}
}

// checkFiling reports a later row of a topic that has another category or further tags, once per topic.
func (x *table) checkFiling(r textfile.Row, first *filing) {
	later := x.filingOf(r)
	var lost []string
	if later.category != "" && !strings.EqualFold(later.category, first.category) {
		lost = append(lost, fmt.Sprintf("the category %.60q", later.category))
	}
	if later.tags != first.tags && hasFurtherTags(later.tags, first.tags) {
		lost = append(lost, fmt.Sprintf("the tags %.100q", later.tags))
	}

	if len(lost) > 0 && !first.reported {
		first.reported = true
		x.to.Partial(r.Line(), fmt.Errorf("the row was imported without %s, because the first row of its topic "+
			"(line %d) sets the category and the tags", strings.Join(lost, " and "), first.line))
	}
}

func hasFurtherTags(tags, known api.RowTags) bool {
	if tags == "" {
		return false
	}

	const maxCompared = 1 << 10 // bytes; far more than the tags that a topic can have
	names := known[:min(len(known), maxCompared)].List()
	return slices.ContainsFunc(tags[:min(len(tags), maxCompared)].List(), func(tag string) bool {
		return !slices.Contains(names, tag)
	})
}

// valueOrNothing returns a cell, or "" if it has a word such as NULL.
func valueOrNothing(r textfile.Row, column int) string {
	if textfile.Nothing(r.Value(column)) {
		return ""
	}
	return r.Value(column)
}

var tagSeparators = strings.NewReplacer(";", ",", "；", ",", "|", ",", "\n", ",", `"`, "")

// tagsIn reads a cell with a list of tags, which may be an array of JSON or of PostgreSQL.
func tagsIn(cell string) api.RowTags {
	return api.RowTags(tagSeparators.Replace(strings.Trim(cell, "[]{} ")))
}
