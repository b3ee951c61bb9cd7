package domain

import (
	"math/rand/v2"
	"testing"
)

// Whatever providers say, a membership keeps the role that was granted by hand, and returns to it in the end.
func TestMappedMembershipKeepsManualRole(t *testing.T) {
	const seed = 1
	r := rand.New(rand.NewPCG(seed, seed))
	roles := []Roles{0, RoleUser, RoleUser | RoleModerator, RoleUser | RoleOperator}
	for range 200 {
		byHand := roles[r.IntN(len(roles))]
		m := Membership{Roles: byHand}
		for range 6 {
			granted := roles[r.IntN(len(roles))]
			if m = m.Mapped([]string{"a", "b"}[r.IntN(2)], granted); m.Roles < max(byHand, granted) {
				t.Fatalf("seed %d: %+v with %v by hand and %v granted", seed, m, byHand, granted)
			}
		}
		if m = m.Mapped("a", 0).Mapped("b", 0); m != (Membership{Roles: byHand}) {
			t.Fatalf("seed %d: %+v is left of %v", seed, m, byHand)
		}
	}
}

func TestOIDCIssuers(t *testing.T) {
	for issuer, want := range map[string]bool{
		"https://id.example.org/realms/staff": true, "http://127.0.0.1:8180": true, "http://keycloak:8080": true,
		"http://10.1.2.3": true, "http://id.corp.internal": true,
		"http://id.example.org": false, "http://203.0.113.5": false, "id.example.org": false, "": false,
		"https://id.example.org?x": false, "https://user:secret@id.example.org": false, "ftp://keycloak": false,
	} {
		p := OIDCProvider{Issuer: issuer, ClientID: "a"}
		if p.Complete(); (p.Validate() == nil) != want {
			t.Errorf("%q: %v", issuer, p.Validate())
		}
	}
}
