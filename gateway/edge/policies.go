package edge

import (
	"strings"

	"ticketing/domain"
)

// Policies returns the policies that are in force in a space. The caller must not modify them.
func (g *Edge) Policies(space string) *domain.PolicySet {
	return g.Services.Site.Site().Policies(space)
}

// Cite resolves the policy of a report, a decision or a sanction in a space, as [domain.PolicySet.Cite] describes, and
// prefixes the text with the policy's reason if id names one. An id can also select a [domain.LegalGround].
func (c *Call) Cite(space, id string, text *string) (policy domain.PolicyRef, err error) {
	if category, ok := strings.CutPrefix(id, domain.LegalGroundPrefix); ok {
		if !strings.HasPrefix(*text, domain.LegalGroundReason) {
			*text = strings.TrimSpace(domain.LegalGroundReason + " " + *text)
		}
		return domain.LegalGround(category, "")
	}

	policy, *text, err = c.Edge.Policies(space).Cite(id, *text)
	return policy, err
}

// CitedBy is Cite for a request that has only a text, such as a form.
func (c *Call) CitedBy(space, text string) domain.PolicyRef {
	policy, _ := c.Cite(space, "", &text) // only an ID can be wrong
	return policy
}
