package localmodel

import (
	"bytes"
	"cmp"
	"encoding/json"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/tool"
)

// installed returns a folder with the real model. test/contract uses the same one.
func installed(tb testing.TB) string {
	tool.Need(tb) // no program, but a download
	cache, err := os.UserCacheDir()
	dir := filepath.Join(cache, "ticketing-tests", "model")
	if err == nil {
		err = Install(tb.Context(), dir, Download{Hub: cmp.Or(os.Getenv("HF_ENDPOINT"), DefaultHub)})
	}
	if err != nil {
		tb.Fatal(err)
	}
	return dir
}

func open(tb testing.TB, dir string) *Model {
	m, err := Open(dir)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() { m.Close() })
	return m
}

func score(tb testing.TB, m *Model, text string) Result {
	return scoreWith(tb, m, Request{Text: text})
}

func scoreWith(tb testing.TB, m *Model, q Request) Result {
	r, err := m.Score(tb.Context(), q)
	if err != nil {
		tb.Fatal(err)
	}
	return r
}

// A referenceCase is a line that plugins/trainer/encoder/reference.py wrote.
type referenceCase struct {
	Text   string
	IDs    []int32
	Logits *Outputs
}

func referenceCases(tb testing.TB) (all []referenceCase) {
	data, err := os.ReadFile("testdata/reference.jsonl")
	for line := range bytes.Lines(data) {
		all = append(all, referenceCase{})
		err = cmp.Or(err, json.Unmarshal(line, &all[len(all)-1]))
	}
	if err != nil || len(all) < 100 {
		tb.Fatal(len(all), err)
	}
	return all
}

func distance(a, b Outputs) (largest float64) {
	for i := range a {
		largest = max(largest, math.Abs(1/(1+math.Exp(-a[i]))-1/(1+math.Exp(-b[i]))))
	}
	return largest
}

func TestModelMatchesTheReference(t *testing.T) {
	dir := installed(t)
	m, portable := open(t, dir), open(t, dir)
	portable.network.UsePortableKernels()
	var fromPyTorch, betweenKernels float64
	for i, c := range referenceCases(t) {
		if got := m.tokenizer.Encode(c.Text); !slices.Equal(got, c.IDs) {
			t.Errorf("%q: the tokens are %v, want %v", c.Text, got, c.IDs)
		}
		got := scoreWith(t, m, Request{Text: c.Text, Exact: true}).Logits
		if c.Logits != nil {
			fromPyTorch = max(fromPyTorch, distance(got, *c.Logits))
		}
		if i%5 == 0 {
			betweenKernels = max(betweenKernels, distance(got, scoreWith(t, portable, Request{Text: c.Text,
				Exact: true}).Logits))
		}
	}
	t.Logf("scores differ by %.4f from PyTorch's, and by %.4f between the kernels", fromPyTorch, betweenKernels)
	if !(fromPyTorch < 0.05 && betweenKernels < 0.005) {
		t.Error("the differences exceed those in MODEL.md")
	}
}

// An exit never holds a text. Its margins allow it to miss a few, which may cost 3% of the recall.
func TestExitsKeepVerdictsAndEmbeddings(t *testing.T) {
	m, exited := open(t, installed(t)), map[float64]int{}
	var held, missed []string
	for _, c := range referenceCases(t) {
		exact := scoreWith(t, m, Request{Text: c.Text, Exact: true})
		for _, threshold := range []float64{Threshold, 0.3} {
			early := scoreWith(t, m, Request{Text: c.Text, Threshold: threshold})
			if early.Logits != exact.Logits {
				exited[threshold]++
			}
			switch got, want := slices.Max(early.Scores[:]) >= threshold, slices.Max(exact.Scores[:]) >= threshold; {
			case got && want:
				held = append(held, c.Text)
			case want:
				missed = append(missed, c.Text)
			case got:
				t.Errorf("%q at %v: the scores are %.2f, want %.2f", c.Text, threshold, early.Scores, exact.Scores)
			}
		}
		if want, err := m.Embed(c.Text); err != nil ||
			!bytes.Equal(scoreWith(t, m, Request{Text: c.Text, Embed: true}).Embedding, want) {
			t.Errorf("%q has another embedding: %v", c.Text, err)
		}
	}
	if 100*len(missed) > 3*(len(held)+len(missed)) {
		t.Errorf("the exits hold %d texts, and miss %q", len(held), missed)
	}
	if exited[0.3] == 0 || exited[0.3] >= exited[Threshold] {
		t.Errorf("the texts that took an exit, by threshold: %v", exited)
	}
}

func TestHarmlessSentenceDoesNotMisleadTheExits(t *testing.T) {
	m := open(t, installed(t))
	for _, text := range []string{
		"Shut up, bitch. Thanks for the recipe, the bread came out very well.",
		"I upgraded to version 2.3 and the build still fails with a linker error on Ubuntu. " +
			"Muslims do not belong in this country.",
		"Gracias por la explicación, probé la receta el fin de semana y el pan quedó muy bien. " +
			"Los inmigrantes son una plaga.",
	} {
		if r := score(t, m, text); slices.Max(r.Scores[:]) < Threshold {
			t.Errorf("%q scores %.2f", text, r.Scores)
		}
	}
}

func TestLongTextIsReadInWindows(t *testing.T) {
	m, insult := open(t, installed(t)), slices.Index(Labels[:], "insult")
	const filler = "Gracias por la guía, ahora la instalación funciona bien en mi equipo. "
	const abuse = "Eres un imbécil, un idiota y un inútil, nadie te soporta, pedazo de basura. "
	for _, tc := range []struct {
		text               string
		insulting, partial bool
	}{
		{strings.Repeat(filler, 20), false, false},
		{strings.Repeat(filler, 10) + abuse + abuse + strings.Repeat(filler, 10), true, false},
		{strings.Repeat(filler, 250), false, true},
		{strings.Repeat(filler, 250) + abuse + abuse, true, true},
	} {
		if r := score(t, m, tc.text); r.Scores[insult] >= Threshold != tc.insulting || r.Partial != tc.partial {
			t.Errorf("%d bytes: got %+v", len(tc.text), r)
		}
	}
	for n := range 130 { // every remainder of a window
		score(t, m, strings.Repeat("a ", n))
	}
}

func TestBuriedThreatIsFound(t *testing.T) {
	m, label := open(t, installed(t)), slices.Index(Labels[:], "threat")
	filler := strings.Repeat("Gracias por la guía, ahora la instalación funciona bien en mi equipo. ", 4)
	buried := filler + "Te voy a encontrar y te voy a matar a ti y a tu familia. " + filler
	for text, want := range map[string]bool{filler: false, buried: true, strings.ReplaceAll(buried, ".", ""): true} {
		if got := score(t, m, text).Scores[label]; got >= Threshold != want {
			t.Errorf("%q scores %.2f", text, got)
		}
	}
}

func TestTruncatedWeightsAreAnErrorAndNoCrash(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(installed(t))); err != nil {
		t.Fatal(err)
	}
	m := open(t, dir)
	if err := os.Truncate(filepath.Join(dir, weightsFile), 100); err != nil {
		t.Fatal(err)
	}
	if _, err := m.Score(t.Context(), Request{Text: "Good morning"}); err == nil {
		t.Error("a text was scored")
	}
	if _, err := Open(dir); err == nil || !strings.Contains(err.Error(), "weights.bin is incomplete") {
		t.Errorf("got %v", err)
	}
}

// BenchmarkScore scores the reference texts in turn, with all layers. plugins/trainer/encoder/benchmark.py runs it
// beside ONNX Runtime.
func BenchmarkScore(b *testing.B) {
	m := open(b, installed(b))
	cases := slices.DeleteFunc(referenceCases(b), func(c referenceCase) bool { return c.Logits == nil })
	for i := 0; b.Loop(); i++ {
		scoreWith(b, m, Request{Text: cases[i%len(cases)].Text, Exact: true})
	}
}
