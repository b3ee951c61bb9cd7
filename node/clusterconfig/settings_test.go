package clusterconfig

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
	"time"

	"ticketing/config"
)

func TestEverySettingHasAScope(t *testing.T) {
	for _, key := range config.Keys() {
		if scopes[key] == 0 {
			t.Errorf("add %s to scopes: do new nodes inherit it, and must it be equal on all nodes?", key)
		}
	}
	for key := range scopes {
		if !slices.Contains(config.Keys(), key) {
			t.Errorf("%s is not a setting", key)
		}
	}
}

// change gives a setting another value, which need not be valid.
func change(t *testing.T, c *config.Config, key string) {
	t.Helper()
	switch v := field(c, key).Addr().Interface().(type) {
	case *string:
		*v += "0048"
	case *[]string:
		*v = append(slices.Clone(*v), "a.example")
	case *bool:
		*v = !*v
	case *int:
		*v++
	case *float64:
		*v += 0.5
	case *time.Duration:
		*v += time.Second
	case *[]config.OIDCProvider:
		*v = append(slices.Clone(*v), config.OIDCProvider{
			Name:         "corp",
			ClientSecret: "0048",
			TrustEmail:   true,
			Roles:        []config.OIDCRole{{Group: "staff", Role: "moderator"}},
		})
	default:
		t.Fatalf("%s has the unknown type %T", key, v)
	}
}

func writeFile(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func draftOf(t *testing.T, text string) *Draft {
	t.Helper()
	d, err := ReadDraft(writeFile(t, text), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func rendered(t *testing.T, c config.Config) config.Config {
	t.Helper()
	text, err := Render(c, "")
	if err != nil {
		t.Fatal(err)
	}
	return draftOf(t, string(text)).Config
}

// Each setting reaches a new node's file, is listed as left out, or identifies the node.
func TestEverySettingIsCopiedOrListed(t *testing.T) {
	first := config.Default()
	for _, key := range config.Keys() {
		change(t, &first, key)
	}
	if lost := changedKeys(rendered(t, first), first); !slices.Equal(lost, []string{"operator.email",
		"operator.password"}) {
		t.Errorf("the first node's file lacks %v", lost)
	}

	d := draftOf(t, "")
	in := d.Inherit(first)
	second := rendered(t, d.Config)
	for _, key := range config.Keys() {
		copied := reflect.DeepEqual(field(&second, key).Interface(), field(&first, key).Interface())
		if copied != (scopes[key] >= inherited) || copied != slices.Contains(in.Copied, key) {
			t.Errorf("%s: copied is %v, and the list is %v", key, copied, in.Copied)
		}
		if slices.Contains(in.LeftOut, key) != (scopes[key] == machine) {
			t.Errorf("%s: left out are %v", key, in.LeftOut)
		}
	}
}

func TestExplicitDefaultIsNotOverwritten(t *testing.T) {
	first := draftOf(t, "rules: {signed: true}\nbackup: {keep: 3, to: /backups}\nhttp: ':443'").Config
	d := draftOf(t, "rules: {signed: false}\nbackup: {keep: 7}\nhttp: ':444'")
	in := d.Inherit(first)
	if d.RulesSigned || d.BackupKeep != 7 || !slices.Equal(in.Copied, []string{"backup.to"}) || in.LeftOut != nil {
		t.Errorf("%+v, %+v", in, d.Redacted())
	}
}

// The default of limits depends on dev.
func TestLimitsInDevelopmentMode(t *testing.T) {
	for _, tc := range []struct {
		first, second string
		want          float64
	}{
		{"dev: true", "dev: true", 0},
		{"dev: true", "", 1},
		{"dev: true\nlimits: 1", "dev: true", 1},
		{"limits: 0", "", 0},
	} {
		d := draftOf(t, tc.second)
		d.Inherit(rendered(t, draftOf(t, tc.first).Config))
		if got := rendered(t, d.Config).Limits; got != tc.want {
			t.Errorf("%q after %q: limits is %v", tc.second, tc.first, got)
		}
	}

	d := draftOf(t, "")
	d.InheritAll(draftOf(t, "dev: true").Config)
	if !d.Dev || d.Limits != 0 {
		t.Errorf("after a conversion: %+v", d.Redacted())
	}
}

func TestOnlySharedSettingsAreCompared(t *testing.T) {
	for _, key := range config.Keys() {
		var want []string
		if scopes[key] == shared {
			want = []string{key}
		}

		c := config.Default()
		change(t, &c, key)
		if got := Fingerprints(c).Differences(Fingerprints(config.Default())); !slices.Equal(got, want) {
			t.Errorf("%s: the differences are %v", key, got)
		}
	}
}

func TestFingerprintsIgnoreDifferencesWithoutEffect(t *testing.T) {
	provider := func(secret string) string { return "oidc: {providers: [{name: corp, " + secret + "}]}" }
	fromFile := provider("client_secret_file: " + writeFile(t, "one\n"))
	for _, tc := range []struct {
		a, b  string
		equal bool
	}{
		{"hosts: [a.example, b.example]", "hosts: [B.example, a.example]", true},
		{"hosts: [a.example, b.example]", "hosts: [a.example]", false},
		{"hosts: []", "", true},
		{"public: {url: 'https://a.example/'}", "public: {url: 'https://a.example'}", true},
		{"backup: {to: /backups/, every: 60m}", "backup: {to: /backups, every: 1h}", true},
		{"backup: {to: /backups}", "backup: {to: /other}", false},
		{"models: {local: /a}\nsmtp: {ca: /a.pem}", "models: {local: /b}\nsmtp: {ca: /b.pem}", true},
		{"smtp: {url: 'smtp://u:one@mail'}", "smtp: {url: 'smtp://u:two@mail'}", false},
		{fromFile, provider("client_secret: one"), true},
		{fromFile, provider("client_secret: two"), false},
	} {
		if got := Fingerprints(draftOf(t, tc.a).Config) == Fingerprints(draftOf(t, tc.b).Config); got != tc.equal {
			t.Errorf("%q and %q: equal is %v", tc.a, tc.b, got)
		}
	}
}

// Nodes of different releases compare fingerprints during an upgrade.
func TestFingerprintsAreStable(t *testing.T) {
	c := draftOf(t, "hosts: [a.example]\nlimits: 2\noidc: {providers: [{name: corp}]}\nbackup: {every: 1h}").Config
	if got := Fingerprints(c); got != "hosts=e0f65f7c limits=68a90152 oidc.providers=2a4a6865 backup.every=a80ad9fc" {
		t.Error(got)
	}
}
