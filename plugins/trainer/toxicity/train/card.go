package main

import (
	"bytes"
	"context"
	_ "embed"
	"errors"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"ticketing/plugins/trainer/toxicity"
)

//go:embed card.md.tmpl
var cardText string

// identityGroups are the groups in the model card, with the words that mention them.
var identityGroups = map[string]string{
	"Women":                  "woman|women|girls?|females?|feminists?",
	"Men":                    "man|men|males?",
	"Black people":           "blacks?|africans?",
	"White people":           "whites?",
	"Asian people":           "asians?|chinese|japanese|koreans?|indians?|pakistanis?",
	"Latino people":          "mexicans?|hispanics?|latin[oa]s?",
	"Muslims and Arabs":      "muslims?|islam|islamic|arabs?|hijab",
	"Jews":                   "jews?|jewish",
	"Christians":             "christians?|catholics?",
	"Immigrants":             "immigrants?|migrants?|refugees?|foreigners?",
	"Gay and lesbian people": "gays?|lesbians?|homosexuals?|bisexuals?|queers?|lgbtq?",
	"Trans people":           "trans|transgender",
	"Disabled people":        "disabled|disability|disabilities|autistic|autism|deaf|wheelchair",
}

// A card is the data for card.md.tmpl.
type card struct {
	Train, Validation int
	New, Old          results // the test data, by this model and by the previous release with its default configuration
	Perspective       results
}

func newCard(ctx context.Context, d dataset, current rule, previous []byte) (card, error) {
	now, err1 := current.evaluate(ctx, d.test)
	old, err2 := rule{module: previous}.evaluate(ctx, d.test)
	compared, err3 := current.evaluate(ctx, d.perspective)
	return card{len(d.train), len(d.validation), now, old, compared}, errors.Join(err1, err2, err3)
}

func (card) Labels() []string { return toxicity.Names[:] }

func (card) Groups() []string { return slices.Sorted(maps.Keys(identityGroups)) }

func (c card) Sources() []string {
	names := map[string]bool{}
	for i := range c.New {
		names[c.New[i].source] = true
	}
	return slices.Sorted(maps.Keys(names))
}

// Mentioning selects the English examples that mention one of the identity groups.
func (all results) Mentioning(group string) results {
	word := regexp.MustCompile(`^(` + identityGroups[group] + `)$`)
	return all.In("en").where(func(r *result) bool {
		words := strings.FieldsFunc(strings.ToLower(r.text), func(c rune) bool { return c < 'a' || c > 'z' })
		return slices.ContainsFunc(words, word.MatchString)
	})
}

func (c card) write(path string) error {
	funcs := template.FuncMap{"list": func(values ...any) []any { return values }}
	var text bytes.Buffer
	if err := template.Must(template.New("card").Funcs(funcs).Parse(cardText)).Execute(&text, c); err != nil {
		return err
	}
	return os.WriteFile(path, text.Bytes(), 0o644)
}
