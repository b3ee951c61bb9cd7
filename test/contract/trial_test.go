package contract

import (
	"fmt"
	"strings"
	"testing"
)

// stageTrial creates a space whose trial has a conclusion, examples and open samples.
func stageTrial(t *testing.T, op *client, space string) {
	t.Helper()
	op.must(t, 201, "POST", "/api/spaces", map[string]string{"slug": space, "name": "My shop"})
	op.must(t, 200, "PATCH", "/api/spaces/"+space, map[string]bool{"trial": true})
	var items []map[string]any
	for _, kind := range []struct {
		n               int
		text, incumbent string
	}{
		{60, "Order %d arrived on time, thank you.", "allow"}, {30, "The same for %d%% less at bit.ly/abc", "allow"},
		{12, "Is shipping free above %d euros?", "reject"},
	} {
		for i := range kind.n {
			id := fmt.Sprint(len(items))
			items = append(items, map[string]any{"id": id, "author": map[string]string{"id": id},
				"text": fmt.Sprintf(kind.text, 20+i), "incumbent": map[string]string{"action": kind.incumbent}})
		}
	}
	op.must(t, 200, "POST", "/api/spaces/"+space+"/judge/batch", map[string]any{"items": items})
	skipped := 0
	for _, x := range op.must(t, 200, "GET", "/api/quality/samples?limit=100&space="+space, nil).items() {
		outcome := "approve"
		if strings.Contains(fmt.Sprint(x["text"]), "bit.ly") {
			if outcome, skipped = "reject", skipped+1; skipped <= 8 {
				continue
			}
		}
		op.must(t, 200, "POST", fmt.Sprint("/api/quality/samples/", x["id"], "/review?space=", space),
			map[string]string{"outcome": outcome})
	}
}
