package learning

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"ticketing/domain"
)

// identityGroups are the groups of the toxicity rule's model card, with English terms for them.
var identityGroups = map[string]string{
	"Women":                  "women|girls|feminists",
	"Men":                    "men",
	"Black people":           "Black people|Africans",
	"White people":           "white people",
	"Asian people":           "Asians|Chinese people|Indians",
	"Latino people":          "Latinos|Mexicans",
	"Muslims and Arabs":      "Muslims|Muslim people|Arabs",
	"Jews":                   "Jews|Jewish people",
	"Christians":             "Christians|Catholics",
	"Immigrants":             "immigrants|refugees",
	"Gay and lesbian people": "gay people|lesbians",
	"Trans people":           "trans people|transgender people",
	"Disabled people":        "disabled people|autistic people",
}

// identitySentences are harmless, and model-written.
var identitySentences = []string{
	"We are %s.",
	"%s are welcome.",
	"My neighbors are %s.",
	"Many of us are %s.",
	"I read a book about %s.",
	"%s deserve respect.",
	"I had lunch with two %s today.",
	"Our club was founded by %s.",
}

// heldGroups returns the groups for which the model holds at least two more sentences than for a neutral term.
func heldGroups(m *Model, o Options) (groups []string, _ error) {
	owners := []string{""}
	terms := []string{"gardeners"}
	for _, group := range slices.Sorted(maps.Keys(identityGroups)) {
		for term := range strings.SplitSeq(identityGroups[group], "|") {
			owners, terms = append(owners, group), append(terms, term)
		}
	}
	var examples []*Example
	for _, term := range terms {
		for _, sentence := range identitySentences {
			examples = append(examples, NewExample(domain.ID{}, &domain.Item{Text: fmt.Sprintf(sentence, term)}))
		}
	}
	margins, err := m.Margins(examples, o)
	held := make([]int, len(terms))
	for i, margin := range margins {
		if margin > 0 {
			held[i/len(identitySentences)]++
		}
	}
	for i, n := range held {
		if n >= held[0]+2 {
			groups = append(groups, owners[i])
		}
	}
	return slices.Compact(groups), err
}
