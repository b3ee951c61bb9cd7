package modelclient

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"ticketing/internal/text/letters"
)

// The local model was not trained on self-harm, and takes what authors say about themselves for abuse. These lists
// cover the languages in which the toxicity rule finds a crisis: English, German, Spanish, French and Portuguese.
var (
	selfWords = strings.Fields(`i im ive me my myself life die suicide suicidal  ich mich mir mein meine leben
		yo mi soy estoy quiero vida morir morirme matarme suicidarme quitarme  je j m moi mon ma mes vie mourir
		eu meu minha mim sou estou quero morrer`)
	otherWords = strings.Fields(`you your youre yourself u him her them those these
		ihn ihnen diese  esos esas estos  ces  esses essas eles  du dich dir dein deine euch
		tú tu te ti eres sois ustedes matarte los las  t toi ton ta vous les  você voce vocês vc seu sua`)

	clause = regexp.MustCompile(`[^.,;!?\n]+[.,;!?\n]*`)
	// A report is what someone else has said to the author: a quotation, or the rest of the clause.
	report = regexp.MustCompile(`(?i)\b(?:(?:he|she|they|my \w+) (?:\w+ )?(?:said|says|wrote|yelled|screamed)|` +
		`(?:\w+ )?(?:told|tells?|telling|texted|calls?|called) me|` +
		`me (?:dijo|dijeron|dicen?|disse|disseram|diz|dit|disent)|` +
		`m['’](?:a|ont) dit|mir gesagt|sagte(?: mir)?)\b[,: ]*(?:["“„«][^"“”»]{0,400}["“”»]|[^.,;!?\n]{0,80})`)
)

// aboutOthers returns a text without the abuse that its author reports, and without the clauses that are only about
// the author.
func aboutOthers(text string) string {
	var kept strings.Builder
	for _, c := range clause.FindAllString(report.ReplaceAllString(letters.Fold(text), "."), -1) {
		words := strings.FieldsFunc(strings.ToLower(c), func(r rune) bool { return !unicode.IsLetter(r) })
		onlySelf := containsAny(words, selfWords) && !containsAny(words, otherWords) &&
			!strings.ContainsFunc(c, inOtherScript)
		if len(words) > 0 && !onlySelf {
			kept.WriteString(c)
		}
	}
	return strings.TrimSpace(kept.String())
}

func inOtherScript(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) }

func containsAny(words, listed []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return slices.Contains(listed, word) })
}

// excusedInCrisis reports whether swearing alone can cause one of the local model's labels.
func excusedInCrisis(label string) bool {
	return label == "toxicity" || label == "severe_toxicity" || label == "profanity"
}
