package compile

import (
	"fmt"
	"testing"
	"testing/fstest"
)

func TestCrowded(t *testing.T) {
	const mib = 1 << 20
	for name, tc := range map[string]struct {
		together, limit string
		used, cached    int
		want            bool
	}{
		"there is room":              {"1", "524288000", 400, 0, false},
		"the server is at its limit": {"1", "524288000", int(500*ServerShare) + 64, 0, false},
		"there is hardly any":        {"1", "524288000", 480, 10, true},
		"files can make room":        {"1", "524288000", 500, 100, false},
		"the system ends but one":    {"0", "524288000", 480, 10, false},
		"there is no limit":          {"1", "max", 480, 10, false},
	} {
		group := fstest.MapFS{}
		for file, text := range map[string]any{"oom.group": tc.together, "max": tc.limit, "current": tc.used * mib,
			"stat": fmt.Sprintf("anon 1\nfile 2\ninactive_file %d\nactive_file %[1]d", tc.cached*mib/2)} {
			group["memory."+file] = &fstest.MapFile{Data: fmt.Appendln(nil, text)}
		}
		if limit := sharedLimit(group); (limit > 0 && nearMemoryLimit(group, limit)) != tc.want {
			t.Errorf("%s: not %v", name, tc.want)
		}
	}
	if limit := sharedLimit(fstest.MapFS{}); limit != 0 {
		t.Errorf("without a control group: %d", limit)
	}
}
