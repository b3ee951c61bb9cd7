package widget

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"ticketing/test/testutil/pagevectors"
	"ticketing/test/testutil/tool"
)

func TestWidgetAgreesWithPageVectors(t *testing.T) {
	tool.Need(t, "node")
	cases := pagevectors.Canonicals()
	for address, spellings := range pagevectors.Spellings() {
		for _, url := range spellings {
			cases = append(cases, pagevectors.Canonical{URL: url, Link: url, Address: address})
		}
	}
	source, err := os.ReadFile("src/address.js")
	if err != nil {
		t.Fatal(err)
	}
	input, _ := json.Marshal(cases) // strings cannot fail
	node := exec.CommandContext(t.Context(), "node", "--input-type=module")
	node.Stdin = strings.NewReader(fmt.Sprintf(
		"%s for (const c of %s) console.log(addressOf(withCanonical(c.URL, c.Link)));", source, input))
	out, err := node.CombinedOutput()
	addresses := strings.Fields(string(out))
	if err != nil || len(addresses) != len(cases) {
		t.Fatalf("%v: %s", err, out)
	}
	for i, tc := range cases {
		if addresses[i] != tc.Address {
			t.Errorf("%+v: the widget's address is %s", tc, addresses[i])
		}
	}
}
