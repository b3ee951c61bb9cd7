package config

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"

	"ticketing/domain"
)

func write(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "ticketing.yaml")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// File < environment < flags.
func TestPrecedence(t *testing.T) {
	flags := pflag.NewFlagSet("serve", pflag.ContinueOnError)
	flags.String("data", "", "")
	flags.Int("shards", 0, "")
	if err := flags.Parse([]string{"--data", "from-flag"}); err != nil {
		t.Fatal(err)
	}
	path := write(t, "data: from-file\nqueue: 7\ncache: 9\nretention: 2h\nhosts: [a.example, b.example]\noperator:\n  email: o@example.org\n  password: secret-secret\n")
	c, err := Load(path, []string{"TICKETING_DATA=from-env", "TICKETING_QUEUE=8", "TICKETING_TOKEN=not-a-setting", "HOME=/x"}, flags)
	if err != nil {
		t.Fatal(err)
	}
	if c.Data != "from-flag" || c.Queue != 8 || c.Cache != 9 || c.Shards != 0 || c.Retention != 2*time.Hour || len(c.Hosts) != 2 || c.OperatorEmail != "o@example.org" {
		t.Errorf("%+v", c)
	}
	if c.SMTPURL = "smtp://u:secret@h"; c.Redacted().SMTPURL != "(hidden)" {
		t.Error("the mail server's password is printed")
	}
	if strings.Contains(c.Redacted().OperatorPassword, "secret") {
		t.Error("the password is printed")
	}
}

// A laptop has no limits, but whoever sets some gets them.
func TestLimitsOfDev(t *testing.T) {
	for _, tc := range []struct {
		text string
		env  []string
		want float64
	}{
		{"data: d", nil, 1},
		{"dev: true", nil, 0},
		{"dev: true\nlimits: 1", nil, 1},
		{"dev: true", []string{"TICKETING_LIMITS=1"}, 1},
	} {
		if c, err := Load(write(t, tc.text), tc.env, nil); err != nil || c.Limits != tc.want {
			t.Errorf("%q, %v: %v, %v", tc.text, tc.env, c.Limits, err)
		}
	}
}

// Keys come from the environment as a list, and are not printed.
func TestAnalyzeKeys(t *testing.T) {
	c, err := Load("", []string{"TICKETING_ANALYZE_KEYS=key-one-0123456789=5,key_two-0123456789=10"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if rates, err := c.AnalyzeRates(); err != nil || rates["key-one-0123456789"] != 5 || rates["key_two-0123456789"] != 10 {
		t.Errorf("%v, %v", rates, err)
	}
	if strings.Contains(fmt.Sprint(c.Redacted().AnalyzeKeys), "0123456789") || len(c.AnalyzeKeys) != 2 {
		t.Errorf("%v", c.AnalyzeKeys)
	}
}

// Every key has a variable of its own, also one with an underscore in its name.
func TestEnvironmentNamesEveryKey(t *testing.T) {
	seen := map[string]string{}
	for key := range knownKeys() {
		name := envName(key)
		if other, twice := seen[name]; twice {
			t.Errorf("%s is %s and %s", name, key, other)
		}
		seen[name] = key
	}
	if c, err := Load("", []string{"TICKETING_CLUSTER_MOVE_RATE=7"}, nil); err != nil || c.ClusterMoveRate != 7 {
		t.Errorf("%+v, %v", c.ClusterMoveRate, err)
	}
}

func TestFaults(t *testing.T) {
	for _, tc := range []struct{ name, file, want string }{
		{"unknown key", "dtaa: x\ncluster:\n  listn: x\n", "unknown setting dtaa; did you mean data?"},
		{"not YAML", "data: [\n", "config"},
		{"wrong type", "shards: many\n", "shards"},
		{"bad value", "shards: 3\n", "power of two"},
		{"two faults", "shards: 3\ncache: -1\n", "cache"},
		{"half an operator", "operator.email: o@example.org\n", "operator"},
		{"short passwords", "password.min: 7\n", "password.min"},
		{"tiny modules", "rules.module_size: 63\n", "rules.module_size"},
		{"huge modules", "rules.module_size: 16385\n", "rules.module_size: 16385 is not between 64 and 16384"},
		{"mail without a sender", "smtp.url: smtp://u:hush-hush@h\npublic.url: https://h\n", "smtp.from"},
		{"mail without an address", "smtp.url: smtp://h\nsmtp.from: a@example.org\n", "public.url"},
		{"# in the password", "smtp.url: smtp://u@example.org:12#hush-hush@h\n", "write # as %23"},
		{"no mail server", "smtp.url: http://u:hush-hush@h\nsmtp.from: a@example.org\npublic.url: https://h\n", "smtps://"},
		{"plain links", "public.url: http://example.org\n", "public.url: HTTPS is required"},
		{"links below a path", "public.url: https://example.org/x\n", "without a path"},
		{"strict without mail", "signup.strict: true\n", "signup.strict"},
		{"public admin", "admin: 0.0.0.0:9090\n", "loopback"},
		{"public dev", "dev: true\nhttp: 0.0.0.0:80\n", "loopback"},
		{"half a certificate", "tls:\n  cert: a.pem\n", "tls.key"},
		{"old TLS", "tls.min: \"1.1\"\n", "tls.min"},
		{"two certificates", "tls.cert: a\ntls.key: b\nacme.hosts: [a.example.org]\n", "cannot be used together with tls.cert"},
		{"ACME for nobody", "acme.email: a@b.org\n", "acme.hosts"},
		{"ACME for an address", "acme.hosts: [10.0.0.1]\n", "acme.hosts"},
		{"ACME for localhost", "acme.hosts: [localhost]\n", "acme.hosts"},
		{"ACME with half an account", "acme.hosts: [a.example.org]\nacme.account: kid-1\n", "acme.account"},
		{"ACME with a wrong key", "acme.hosts: [a.example.org]\nacme.account: kid-1:a/b\n", "acme.account"},
		{"ACME without TLS", "acme.hosts: [a.example.org]\nacme.directory: http://a.example\n", "acme.directory"},
		{"TLS with dev", "dev: true\ntls.cert: a\ntls.key: b\n", "--dev"},
		{"a port that there is not", "http: 127.0.0.1:99999\n", "http: 99999"},
		{"bad redirect", "redirect: nonsense\n", "redirect"},
		{"a proxy with a port", "proxies: ['10.0.0.1:80']\n", "proxies"},
		{"a model network that is too long", "models.allow: [10.0.0.1/33]\n", "models.allow"},
		{"a key without a rate", "analyze.keys: [hush-hush-0123456789]\n", "KEY=RATE"},
		{"a short key", "analyze.keys: [hush-hush=1]\n", "analyze.keys: entry 1"},
		{"a key twice", "analyze.keys: [hush-hush-0123456789=1, hush-hush-0123456789=2]\n", "twice"},
		{"an empty host", "hosts: [a.example, \"b c\"]\n", `hosts: "b c": the host contains a space`},
		{"a host as an address", "hosts: https://a.example\n", "enter only the host"},
		{"the first of two faults", "queue: 1.5\nshards: 010\n", `queue: "1.5"`},
		{"the second of two faults", "queue: 1.5\nshards: 010\n", `shards: "010"`},
		{"a tab", "trace:\n\tratio: 0.5\n", "line 2, column 1: found a tab"},
		{"a space from a web page", "log:\u00a0info\nqueue: 5\n", "line 1, column 5: found a no-break space"},
		{"an empty section", "trace:\n", "trace is a section; indent its settings below it: endpoint, ratio"},
		{"two documents", "log: info\n---\nqueue: 5\n", "line 2: a second YAML document"},
		{"half a request", "queue: 1.5\n", `queue: "1.5" is not an integer`},
		{"a number to the base of 8", "shards: 010\n", `shards: "010" has a leading zero`},
		{"a duration without a unit", "idle: 75\n", `idle: "75" is not a duration`},
		{"Windows-1252", "data: caf\xe9\n", "line 1: invalid UTF-8: this looks like Windows-1252"},
		{"negative limits", "limits: -1\n", "limits"},
	} {
		_, err := Load(write(t, tc.file), nil, nil)
		if err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: %v", tc.name, err)
		}
		if err != nil && strings.Contains(err.Error(), "hush-hush") {
			t.Errorf("%s: the password is shown: %v", tc.name, err)
		}
	}
	if _, err := Load(filepath.Join(t.TempDir(), "missing.yaml"), nil, nil); err == nil || strings.Contains(err.Error(), "\n") {
		t.Errorf("a missing file: %v", err)
	}
}

// A setting that keeps code from running is not missed where environments are all there is.
func TestRulesSignedFromTheEnvironment(t *testing.T) {
	if c, err := Load("", []string{"TICKETING_RULES_SIGNED=true"}, nil); err != nil || !c.RulesSigned {
		t.Errorf("%+v, %v", c, err)
	}
}

// As large as the platform takes a module, and what it usually is.
func TestModuleSizes(t *testing.T) {
	if c, err := Load("", []string{fmt.Sprintf("TICKETING_RULES_MODULE_SIZE=%d", domain.MaxModule>>10)}, nil); err != nil || c.RulesModuleSize<<10 != domain.MaxModule {
		t.Errorf("%d, %v", c.RulesModuleSize, err)
	}
	if n := Default().RulesModuleSize << 10; n != domain.DefaultModuleSize {
		t.Errorf("%d bytes by default", n)
	}
}

func TestDefaultsAreValid(t *testing.T) {
	if c, err := Load("", nil, nil); err != nil || c.Address() != ":8443" {
		t.Errorf("%+v, %v", c, err)
	}
}

// Values are what was typed, whichever program has saved them.
func TestValuesAsTyped(t *testing.T) {
	utf16 := []byte{0xff, 0xfe}
	for _, c := range "queue: 7\r\ndev: yes\r\n" {
		utf16 = append(utf16, byte(c), 0)
	}
	if c, err := Read(write(t, string(utf16)), nil, nil); err != nil || c.Queue != 7 || !c.Dev {
		t.Errorf("%+v, %v", c, err)
	}
	c, err := Read(write(t, "\xef\xbb\xbfoperator: {email: o@example.org, password: 0048151623429}\nqueue: 1e3\nhsts: 0\n"+
		"cluster.move_rate: 8\ndata:\n"), []string{"TICKETING_HOSTS=Board.example.org, www.example.org,"}, nil)
	if err != nil || c.OperatorPassword != "0048151623429" || c.Queue != 1000 || c.HSTS != 0 || c.ClusterMoveRate != 8 ||
		c.Data != "data" || !slices.Equal(c.Hosts, []string{"board.example.org", "www.example.org"}) {
		t.Errorf("%+v, %v", c, err)
	}
	c, err = Read("", []string{"TICKETING_OPERATOR_PASSWORD=correct-horse-battery\r", "TICKETING_DATA= d \n"}, nil)
	if err != nil || c.OperatorPassword != "correct-horse-battery" || c.Data != " d " {
		t.Errorf("%q, %v", c.OperatorPassword, err)
	}
}
