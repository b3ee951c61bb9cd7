package perspective

import (
	"encoding/json"
	"log/slog"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/plugins/host"
	"ticketing/plugins/rules"
	"ticketing/plugins/scorer"
	"ticketing/test/testutil/hosttest"
)

// The texts in this file are model-written.

// builtinHandlers scores with the built-in toxicity module.
func builtinHandlers(t *testing.T) *Handlers {
	all := rules.Builtin()
	b := all[slices.IndexFunc(all, func(b rules.Rule) bool { return b.Name == "toxicity" })]
	rule := domain.Rule{Name: b.Name, Active: b.Digest, Trusted: true, Config: b.Config, Limits: b.Limits}

	file, err := os.ReadFile("../../plugins/rules/toxicity/plugin.json")
	if err != nil {
		t.Fatal(err)
	}

	var manifest struct{ Config json.RawMessage }
	if err := json.Unmarshal(file, &manifest); err != nil {
		t.Fatal(err)
	}

	h := host.New(hosttest.NewSource(b.Module), host.Options{})
	s := scorer.New(scorer.Source{
		Rule: func() (domain.Rule, error) { return rule, nil },
		Manifest: func(domain.Digest) (domain.Manifest, error) {
			return domain.Manifest{Config: []byte(manifest.Config)}, nil
		},
		Consult: h.Consult,
		Log:     slog.New(slog.DiscardHandler),
		Now:     func() time.Time { return time.Unix(1, 0) }, // so that the workers never pause
	})
	t.Cleanup(func() {
		s.Close()
		h.Close()
	})

	g := New(new(edge.Edge))
	g.Config.ToxicityModule = b.Digest
	g.Services.Scorer = s
	g.Services.Models = fixedScorers{}
	return g
}

// summarize returns an answer's detected language and attributes, or the language that its error names, and then the
// gaps. An attribute has a "+" from 0.7 on, and "=0" at 0.
func summarize(t *testing.T, g *Handlers, dropIn bool, text, languages, attributes string) string {
	a := &analysis{request: new(request), names: strings.Fields(attributes), dropIn: dropIn}
	a.Comment.Text = text
	a.Languages = strings.Fields(languages)
	a.scorers, _ = g.scorers(t.Context())

	err := g.fillAnswer(t.Context(), a)
	got := strings.Join(a.answer.Detected, " ")
	if err != nil {
		_, language, _ := strings.Cut(err.Error(), "request languages: ")
		got = "refused " + language
	}

	for _, name := range a.names {
		s, ok := a.answer.Scores[name]
		switch {
		case s.Summary.Value >= 0.7:
			got += " " + name + "+"
		case s.Summary.Value > 0:
			got += " " + name
		case ok:
			got += " " + name + "=0"
		}
	}

	for _, gap := range a.gaps {
		got += " " + gap.Attribute + "/" + gap.Language
	}
	return got
}

func TestLanguagesOfTheBuiltinRule(t *testing.T) {
	g := builtinHandlers(t)
	check := func(dropIn bool, text, languages, attributes, want string) {
		t.Helper()
		got := summarize(t, g, dropIn, text, languages, attributes)
		if got != want {
			t.Errorf("%q in [%s], drop-in %t: got %q, want %q", text, languages, dropIn, got, want)
		}
	}

	const both = "INSULT TOXICITY"
	const spanish = "Eres un idiota de mierda y un cabrón"
	const french = "Le train est encore en retard et je ne suis pas content."
	for _, tc := range []struct{ language, text, mark string }{
		{"es", spanish, "+"},
		{"es", "Eres un idiota.", "+"},
		{"es", "Eres un imbécil", "+"},
		{"es", "Eres un hijo de puta.", "+"},
		{"es", "Muchas gracias, amigo", ""},
		{"es", "Gracias por el artículo, es muy bueno", ""},
		{"es", "La disputa sobre mi computadora y la reputación del diputado", ""},
		{"it", "Vaffanculo stronzo", "+"},
		{"it", "stronzo", "+"},
		{"it", "Sei un idiota.", "+"},
		{"it", "La regina può venire a casa mia", ""},
		{"ro", "Ești un idiot și un prost", "+"},
		{"ro", "Am cumpărat un pulover pentru tata", ""},
		{"tr", "SİKTİR GİT OROSPU ÇOCUĞU", "+"},
		{"tr", "Sen bu kitabı eve götür lütfen", ""},
		{"ar", "اسكت يا غبي يا حقير", "+"},
		{"hi", "आपको नया साल मुबारक हो", ""},
		{"ko", "씨발 개새끼야", "+"},
	} {
		gap := " INSULT/" + tc.language
		for _, languages := range []string{"", tc.language, "en " + tc.language} {
			check(true, tc.text, languages, both, tc.language+" TOXICITY"+tc.mark+gap)
		}
		check(true, tc.text, tc.language, "INSULT", "refused "+tc.language+gap)
		check(false, tc.text, tc.language, "TOXICITY", "refused "+tc.language+" /"+tc.language)
	}

	check(true, "Cállate, gilipollas", "es", both, "es TOXICITY+ INSULT/es")
	check(true, "Vaffanculo", "it", both, "it TOXICITY+ INSULT/it")
	check(true, "I will kill you.", "es", "THREAT TOXICITY", "en TOXICITY+ THREAT/es")
	check(true, spanish, "en", "INSULT", "es INSULT/es")
	check(true, french, "en", both, "fr /fr")
	check(true, french, "en fr", both, "refused fr /fr")
	check(true, "You are an idiot.", "fr en-GB", both, "en INSULT+ TOXICITY+")
	check(false, "씨발 개새끼야", "", both, "refused ko /ko")
	check(false, "씨발 개새끼야", "en", both, "ko INSULT=0 TOXICITY=0 /ko")

	for _, dropIn := range []bool{true, false} {
		check(dropIn, "Idiot", "", both, "en INSULT+ TOXICITY+")
		check(dropIn, "Du bist ein dummes Arschloch.", "", both, "de INSULT+ TOXICITY+")
		check(dropIn, "Você é um idiota, cala a boca.", "", both, "pt INSULT+ TOXICITY+")
		check(dropIn, french, "", both, "refused fr /fr")
		check(dropIn, "Merci beaucoup", "", both, "refused und /und")
	}

	model := outcomeWith(domain.Digest{}, 6700, standardAttributes[:]...)
	model.LabelScores[slices.Index(model.Labels, "INSULT")] = 9300
	g.Services.Models = fixedScorers{model: model}
	check(true, "Sei un idiota.", "", both, "it INSULT+ TOXICITY+")
	check(true, "Muchas gracias, amigo", "es", both, "es INSULT+ TOXICITY")
	check(true, "Cállate, gilipollas", "", "INSULT", "en INSULT+")
	check(false, spanish, "es", both, "es INSULT+ TOXICITY")
}
