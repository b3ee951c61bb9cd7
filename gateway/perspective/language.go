package perspective

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/text/langdetect"
)

// languages returns the languages of a request and the one that is detected in its text. The client's word counts
// over detection. A text that is too short to tell is taken to be in the client's first language, or else in the first
// that the rule supports.
func (r *request) languages(supported []string) (all []string, detected string) {
	all = r.Languages
	if detected = langdetect.Detect(r.Comment.Text, supported...); detected == "" {
		detected = supported[0]
		if len(all) > 0 {
			detected = baseLanguage(all[0])
		}
	}
	if len(all) == 0 {
		all = []string{detected}
	}
	return all, detected
}

// checkLanguages returns Perspective's error for the first language that is not supported.
func checkLanguages(attribute string, languages, supported []string) error {
	for _, language := range languages {
		if !slices.Contains(supported, baseLanguage(language)) {
			f := refuse("LANGUAGE_NOT_SUPPORTED_BY_ATTRIBUTE",
				"Attribute "+truncate(attribute)+" does not support request languages: "+truncate(language))
			f.detail.Language = &edge.LanguageFault{Attribute: attribute, Detected: []string{language}}
			return f
		}
	}
	return nil
}

// refuseLanguage returns the error for an unsupported language, or an answer without scores if the client asked.
func (r *request) refuseLanguage(a *answer, err error) (any, error) {
	if r.Drop {
		return a, nil
	}
	return nil, err
}

// unscored reports whether the rule took the text for an unsupported language and scored no part of it.
func unscored(o *domain.RuleOutcome) bool {
	return o.Score == 0 && slices.Contains(o.Labels, domain.LabelUnsupportedLanguage)
}

// baseLanguage returns "en" for "en-GB".
func baseLanguage(tag string) string {
	base, _, _ := strings.Cut(strings.ToLower(tag), "-")
	return base
}
