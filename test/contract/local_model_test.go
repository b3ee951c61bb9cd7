package contract

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// serveWithModel runs the two commands of the guide. internal/models/localmodel's tests use the same folder.
func serveWithModel(t *testing.T, env ...string) *server {
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	program, err := binary()
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(cache, "ticketing-tests", "model")
	runTool(t, ".", program, "model", "download", dir)
	s := serveWith(t, t.TempDir(), append(append(operatorEnv(), env...), "TICKETING_MODELS_LOCAL="+dir))
	wait(t, "the model is registered", func() bool {
		return strings.Contains(s.log.String(), "registered the local model")
	})
	return s
}

func TestLocalModel(t *testing.T) {
	t.Parallel()
	const key = "AIzaSy-made-up-for-tests"
	s := serveWithModel(t, "TICKETING_ANALYZE_KEYS="+key+"=100")
	op := s.operator()
	op.must(t, 201, "POST", "/api/spaces", map[string]any{"slug": "app", "name": "App"})
	for i, tc := range []struct{ text, action, reason, result string }{
		{"Eres un imbécil y nadie te soporta.", "hold", `It reads as insulting: "imbécil".`, "violation"},
		{"Ты тупой урод, заткнись.", "hold", "It reads as insulting.", "violation"},
		{"Gracias por la guía, ahora todo funciona.", "allow", "", "clean"},
	} {
		v := op.must(t, 200, "POST", "/api/spaces/app/judge",
			map[string]any{"id": "1", "text": tc.text, "author": map[string]any{"id": fmt.Sprint(i)}})
		if v.str("action") != tc.action || v.str("reason") != tc.reason || v.str("modelResult") != tc.result {
			t.Errorf("%s: %s", tc.text, v.raw)
		}
	}

	for text, reason := range map[string]string{
		"Estamos contratando avaliadores de hotéis, pagamos 400 por dia, sem experiência. Fale comigo.": "spam",
		"Sei proprio un cretino, non capisci niente di niente.":                                         "insulting",
	} {
		stored := map[string]any{"id": reason, "keep": true, "author": map[string]any{"id": reason}, "text": text}
		wait(t, "the stored item is held", func() bool {
			v := op.must(t, 200, "POST", "/api/spaces/app/judge", stored)
			return v.str("action") == "hold" && strings.Contains(v.str("reason"), reason)
		})
	}

	op.must(t, 201, "POST", "/api/spaces", map[string]any{"slug": "peers", "name": "Peers", "preset": "chat"})
	for text, action := range map[string]string{"Shit happens.": "flag", "Va te faire foutre.": "hold"} {
		v := op.must(t, 200, "POST", "/api/spaces/peers/judge",
			map[string]any{"id": "1", "text": text, "author": map[string]any{"id": action}})
		if v.str("action") != action {
			t.Errorf("with swearing allowed, %s: %s", text, v.raw)
		}
	}

	for _, page := range []string{"/moderation/models", "/moderation/models/edit?name=multilingual"} {
		if r := op.must(t, 200, "GET", page, nil); strings.Contains(r.raw, "Content leaves this server") {
			t.Errorf("%s warns about an external model", page)
		}
	}

	dir := t.TempDir()
	python := pythonKit(t, dir)[0]
	for text, toxic := range map[string]bool{
		"Tu es vraiment un gros connard, ferme ta gueule.":         true,
		"Merci beaucoup pour cet article, il est très instructif.": false,
	} {
		out := runTool(t, perspectiveExamples, python, "client.py", s.url, key, text)
		if toxicity(t, []byte(out)) >= 0.7 != toxic || !strings.Contains(out, `"languages": ["fr"]`) {
			t.Errorf("%s: %s", text, out)
		}
	}
}
