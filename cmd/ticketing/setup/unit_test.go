package setup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"ticketing/test/testutil/checkout"
)

func TestShippedUnitMatchesItsFile(t *testing.T) {
	text, err := os.ReadFile(checkout.Path("deploy/systemd/ticketing.service"))
	if err != nil {
		t.Fatal(err)
	}

	file := parseUnit(string(text))
	for name, values := range shippedUnit() {
		if !slices.Equal(file[name], values) {
			t.Errorf("%s: the file has %q, want %q", name, file[name], values)
		}
	}
}

func TestSandboxFollowsOverrides(t *testing.T) {
	overridden := parseUnit(`PrivateTmp=no
ProtectHome=tmpfs
ProtectSystem=strict
ReadWritePaths=-/var/backups/ticketing "/srv/my backups" /var/tmp
BindPaths=/mnt/disk:/home/backups:rbind`)

	for _, tc := range []struct {
		unit       unit
		path, want string
	}{
		{shippedUnit(), "/var/backups/ticketing/daily", ""},
		{shippedUnit(), "/var/lib/ticketing", ""},
		{shippedUnit(), "/var/backups/ticketing-2", "ReadWritePaths"},
		{shippedUnit(), "/var/tmp/backups", "cannot see /var/tmp"},
		{shippedUnit(), "/home/backups", "cannot see /home"},
		{overridden, "/srv/my backups/daily", ""},
		{overridden, "/srv/my", "ReadWritePaths"},
		{overridden, "/var/tmp/backups", ""},
		{overridden, "/home/backups", ""},
		{overridden, "/home/ann", "cannot see /home"},
	} {
		err := tc.unit.checkVisible(tc.path)
		if err == nil {
			err = tc.unit.checkWritable(tc.path)
		}
		if (err == nil) != (tc.want == "") || (err != nil && !strings.Contains(err.Error(), tc.want)) {
			t.Errorf("%s: got %v, want %q", tc.path, err, tc.want)
		}
	}
}

func TestUnitEnvironment(t *testing.T) {
	file := filepath.Join(t.TempDir(), "secrets")
	if err := os.WriteFile(file, []byte("# A=comment\r\nC='x \"y\"'\r\n\r\nD = \"a\\$b\"\nE=a=b\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	u := parseUnit(`Environment=A=1 "B=Forum \"One\" <a@example.org>"
EnvironmentFiles=/missing (ignore_errors=yes)
EnvironmentFiles=` + file + ` (ignore_errors=no)`)
	want := []string{"A=1", `B=Forum "One" <a@example.org>`, `C=x "y"`, "D=a$b", "E=a=b"}
	if got := u.environment(); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func FuzzUnitEnvironment(f *testing.F) {
	f.Add(`a "b" $c \`)
	quote := strings.NewReplacer(`\`, `\\`, `"`, `\"`, "$", `\$`, "`", "\\`")
	f.Fuzz(func(t *testing.T, value string) {
		parseUnit("Environment=" + value).list("Environment")

		value = strings.ReplaceAll(value, "\n", " ")
		got := parseUnit(`Environment=A=1 "B=` + quote.Replace(value) + `"`).list("Environment")
		if !slices.Equal(got, []string{"A=1", "B=" + value}) {
			t.Errorf("%q: got %q", value, got)
		}
	})
}

func TestUnitProblems(t *testing.T) {
	const start = "ExecStart={ path=/usr/bin/ticketing ; argv[]=/usr/bin/ticketing serve --config "
	for properties, want := range map[string]string{
		start + "/etc/ticketing/node.yaml ; ignore_errors=no }":                "",
		start + "/etc/ticketing/prod.yaml ; ignore_errors=no }":                "prod.yaml",
		start + "/etc/ticketing/node.yaml --backup.to /x ; ignore_errors=no }": "--backup.to",
		"NeedDaemonReload=yes":                            "daemon-reload",
		"EnvironmentFiles=/missing (ignore_errors=yes)":   "",
		"EnvironmentFiles=/etc/passw* (ignore_errors=no)": "",
		"EnvironmentFiles=/missing (ignore_errors=no)":    "/missing does not exist",
		"ReadWritePaths=/var -/missing":                   "",
		"ReadWritePaths=/var /missing":                    "/missing does not exist",
	} {
		u := parseUnit(properties)
		got := strings.Join(u.warnings(), "")
		if err := errors.Join(u.missingPaths()...); err != nil {
			got += err.Error()
		}
		if !strings.Contains(got, want) || (want == "" && got != "") {
			t.Errorf("%s: got %q, want %q", properties, got, want)
		}
	}
}
