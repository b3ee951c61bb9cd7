package conditionform

import (
	"testing"

	"ticketing/internal/rules/conditions"
)

func TestLinkDomainDefaultsToContains(t *testing.T) {
	var c Condition
	if c.choose(conditions.FieldLinkDomain, "") || c.Op.Name != conditions.OpContains {
		t.Errorf("the default operator is %q", c.Op.Name)
	}
}
