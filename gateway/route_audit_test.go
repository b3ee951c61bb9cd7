package gateway

import (
	"context"
	"io"
	"regexp"
	"strings"
	"testing"

	goclient "ticketing/client"
	"ticketing/domain"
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

// fixedAudit is a log with one entry. The tests of package spaces use a real log.
type fixedAudit struct{}

func (fixedAudit) AppendAudit(context.Context, domain.Meta) error { return nil }

func (fixedAudit) AwaitAudit(context.Context) {}

func (fixedAudit) SearchAudit(context.Context, domain.AuditFilter, int64, int) (domain.AuditPage, error) {
	r := domain.AuditRecord{At: domain.ID{}.Time(), Action: "rule.retire", Via: domain.AuditViaAPI,
		Actor: domain.ID{0, 1}, ActorName: "Grace", TargetType: "rule", Target: "spam"}
	return domain.AuditPage{Entries: []domain.AuditEntry{{AuditRecord: r}}}, nil
}

func (fixedAudit) ReadAudit(context.Context, int64, int) (domain.AuditRange, error) {
	return domain.AuditRange{Epoch: 1}, nil
}

func (p *goProgram) useAudit() {
	found, err := p.AuditLog(p.ctx, goclient.AuditFilter{Action: "rule"}, goclient.Page{})
	p.ok(err)
	signed, err := p.AuditCheckpoint(p.ctx)
	p.ok(err)
	export, err := p.ExportAudit(p.ctx)
	p.ok(err)
	defer export.Close()
	text, err := io.ReadAll(export)
	if p.ok(err); len(found.Items) != 1 || signed.Key == "" || !strings.Contains(string(text), signed.Key) {
		p.t.Errorf("entries %+v, checkpoint %+v, export %s", found.Items, signed, text)
	}
}
