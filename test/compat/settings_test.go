package compat_test

import (
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"ticketing/config"
	"ticketing/test/compat"
)

// Settings keep their names, defaults and environment variables.
func TestSettingsStay(t *testing.T) {
	var offered []string
	usual := reflect.ValueOf(config.Default())
	for i, key := range config.Keys() {
		field := usual.Field(i)
		variable := "TICKETING_" + strings.ToUpper(strings.ReplaceAll(key, ".", "_"))
		other := another(field)
		file := filepath.Join(t.TempDir(), "config.yaml")
		if err := os.WriteFile(file, []byte(key+": "+other+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		if !changes(t, i, file, nil) {
			t.Errorf("a file does not set %s", key)
		}
		if !changes(t, i, "", []string{variable + "=" + other}) {
			variable = "-"
		}
		offered = append(offered, fmt.Sprintf("%s %s %s %q", key, variable, field.Type(), fmt.Sprint(field)))
	}
	compat.Keep(t, "settings.txt", offered)
}

// another returns a value that a setting does not have by default.
func another(v reflect.Value) string {
	switch v.Interface().(type) {
	case bool:
		return fmt.Sprint(!v.Bool())
	case string, []string:
		return "another"
	case []config.OIDCProvider:
		return "[{name: another}]"
	}
	if v.Type().String() == "time.Duration" {
		return "77h"
	}
	return "77"
}

// changes reports whether a file or an environment gives a setting another value.
func changes(t *testing.T, i int, file string, environ []string) bool {
	t.Helper()
	c, err := config.Read(file, environ, nil)
	if err != nil {
		t.Fatal(err)
	}
	return !reflect.DeepEqual(reflect.ValueOf(c).Field(i).Interface(),
		reflect.ValueOf(config.Default()).Field(i).Interface())
}
