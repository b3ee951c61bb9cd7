package accounts_test

import (
	"strings"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/test/testutil/assert"
	"ticketing/test/testutil/testserver"
)

func TestSignUpModesApplyToProviders(t *testing.T) {
	t.Parallel()
	s := testserver.Start(t, testserver.WithIdentityProvider())
	configureProvider(s, domain.OIDCProvider{})

	setSignUpMode(s, domain.SignUpsInvitation)
	b := s.Browser()
	signInWithProvider(s, b, claimsOf("ann")).Want(403, "You need an invitation")
	b.Get(strings.TrimPrefix(must(s.Operator.CreateInvitation(s.Ctx, client.NewInvitation{})).URL, s.URL)).Want(200)
	signInWithProvider(s, b, claimsOf("ann"))

	setSignUpMode(s, domain.SignUpsApproval)
	ann := currentUser(b)
	bob := currentUser(providerSession(s, claimsOf("bob")))
	assert.Equal(t, "Ann's name", ann.Name, "Ann")
	assert.Equal(t, "Ann's approval", ann.Approval, "")
	assert.Equal(t, "Bob's approval", bob.Approval, domain.ApprovalPending)
}
