package config

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/go-viper/mapstructure/v2"
	"go.yaml.in/yaml/v3"

	"ticketing/internal/text/lists"
	"ticketing/internal/textfile"
)

// yamlFile is a configuration file. It provides scalars as strings, exactly as written, so that a password such as 0048
// is not parsed as a number.
type yamlFile struct{ path string }

// ReadBytes implements koanf.Provider. koanf calls it only when it is given a parser.
func (w yamlFile) ReadBytes() ([]byte, error) { return textfile.Read(w.path) }

// Read implements koanf.Provider.
func (w yamlFile) Read() (map[string]any, error) {
	text, err := w.ReadBytes()
	if err != nil {
		return nil, err
	}

	var root, more yaml.Node
	documents := yaml.NewDecoder(bytes.NewReader(text))
	if err := documents.Decode(&root); errors.Is(err, io.EOF) { // the file is empty or has only comments
		return nil, nil
	} else if err != nil {
		return nil, withWhitespaceHint(err, text)
	}
	if documents.Decode(&more) == nil && len(more.Content[0].Content) > 0 {
		return nil, fmt.Errorf(
			"line %d: a second YAML document starts here and would be ignored; remove the ---", more.Line)
	}

	tagAsStrings(&root)
	var all map[string]any
	if err := root.Decode(&all); err != nil {
		return nil, withWhitespaceHint(err, text)
	}
	return all, nil
}

// badWhitespace matches a tab or a no-break space where YAML requires a space.
var badWhitespace = regexp.MustCompile(`(?m)^ *(\t|([\w.]+:|-)?\x{a0})`)

// withWhitespaceHint adds the position of the first misplaced tab or no-break space to a YAML error, because editors do
// not show them.
func withWhitespaceHint(err error, text []byte) error {
	at := badWhitespace.FindIndex(text)
	if at == nil {
		return err
	}
	what := "a no-break space"
	size := len("\u00a0")
	if text[at[1]-1] == '\t' {
		what = "a tab"
		size = 1
	}
	return fmt.Errorf("%s: found %s where spaces are required (%w)", textfile.Place(text, at[1]-size), what, err)
}

// tagAsStrings tags all numbers, booleans and timestamps in a YAML tree as strings.
func tagAsStrings(n *yaml.Node) {
	switch n.ShortTag() {
	case "!!int", "!!float", "!!bool", "!!timestamp":
		n.Tag = "!!str"
	}
	for _, inner := range n.Content {
		tagAsStrings(inner)
	}
}

// valueOf is a decode hook that converts a string from any source to the setting's type. Other values, such as typed
// flags, are returned unchanged.
func valueOf(_, to reflect.Type, data any) (any, error) {
	text, ok := data.(string)
	if !ok {
		return data, nil
	}

	text = strings.TrimRight(text, "\r\n") // secret files and Windows files often leave a line ending
	if to == reflect.TypeFor[time.Duration]() {
		d, err := time.ParseDuration(strings.TrimSpace(text))
		if err != nil {
			return nil, fmt.Errorf("%q is not a duration, such as 90s, 15m or 2h; a day is 24h", text)
		}
		return d, nil
	}
	if isProviderList(to) {
		return parseProviderList(text)
	}

	switch to.Kind() {
	case reflect.Int:
		return parseInt(strings.TrimSpace(text))
	case reflect.Float64:
		n, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
		if err != nil && text != "" {
			return nil, fmt.Errorf("%q is not a number", text)
		}
		return n, nil
	case reflect.Bool:
		return parseBool(strings.TrimSpace(text))
	case reflect.Slice:
		return split(text), nil
	}
	return text, nil
}

// octal matches a number with a leading zero, which is ambiguous because some programs parse it as octal.
var octal = regexp.MustCompile(`^[+-]?0[0-9]`)

func parseInt(text string) (int, error) {
	if text == "" {
		return 0, nil
	}
	if octal.MatchString(text) {
		return 0, fmt.Errorf("%q has a leading zero; remove it", text)
	}
	if n, err := strconv.ParseInt(text, 0, strconv.IntSize); err == nil {
		return int(n), nil
	}
	if f, err := strconv.ParseFloat(text, 64); err == nil && f == math.Trunc(f) && math.Abs(f) < 1<<53 {
		return int(f), nil
	}
	return 0, fmt.Errorf("%q is not an integer", text)
}

func parseBool(text string) (bool, error) {
	switch strings.ToLower(text) {
	case "true", "t", "1", "yes", "on":
		return true, nil
	case "false", "f", "0", "no", "off", "":
		return false, nil
	}
	return false, fmt.Errorf("%q is neither true nor false", text)
}

// split parses a comma-separated list, and drops empty entries.
func split(text string) []string {
	all := []string{}
	for s := range strings.SplitSeq(text, ",") {
		if s = strings.TrimSpace(s); s != "" {
			all = append(all, s)
		}
	}
	return all
}

// faultsOf rewrites a decoding error as one "key: cause" error per setting.
func faultsOf(err error) error {
	var one *mapstructure.DecodeError
	var all interface{ Unwrap() []error }
	switch {
	case errors.As(err, &all):
		var errs []error
		for _, e := range all.Unwrap() {
			errs = append(errs, faultsOf(e))
		}
		return errors.Join(errs...)
	case errors.As(err, &one):
		return fmt.Errorf("%s: %w", one.Name(), one.Unwrap())
	}
	return err
}

// hostsOf normalizes host names to the form that browsers send. It leaves invalid names for Validate to report.
func hostsOf(all []string) []string {
	hosts := make([]string, len(all))
	for i, h := range all {
		hosts[i] = h
		if host, err := lists.Host(h); err == nil {
			hosts[i] = host
		}
	}
	return hosts
}
