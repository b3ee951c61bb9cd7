package gateway

import (
	"regexp"
	"testing"

	"ticketing/gateway/edge"
)

func TestEveryStaffRouteIsAudited(t *testing.T) {
	action := regexp.MustCompile(`^[a-z_]+\.[a-z_]+$`)
	for _, r := range allRoutes(t) {
		name := r.Method + " " + r.Pattern
		switch {
		case r.Audit == "" && r.Access >= edge.Moderator && r.Method != "GET":
			t.Errorf("%s is not recorded in the audit log: set Audit to an action, or to edge.NotAudited", name)
		case r.Audit != "" && r.Audit != edge.NotAudited && !action.MatchString(r.Audit):
			t.Errorf("%s: the action %q is not of the form noun.verb", name, r.Audit)
		}
	}
}
