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

// written is a settings file. Its values come as they were typed: 0048 may begin a password, and is no number then.
type written struct{ path string }

// ReadBytes implements koanf.Provider, which asks for it only where there is a parser.
func (w written) ReadBytes() ([]byte, error) { return textfile.Read(w.path) }

// Read implements koanf.Provider.
func (w written) Read() (map[string]any, error) {
	text, err := w.ReadBytes()
	if err != nil {
		return nil, err
	}

	var root, more yaml.Node
	documents := yaml.NewDecoder(bytes.NewReader(text))
	if err := documents.Decode(&root); errors.Is(err, io.EOF) { // nothing but comments
		return nil, nil
	} else if err != nil {
		return nil, withUnseen(err, text)
	}
	if documents.Decode(&more) == nil && len(more.Content[0].Content) > 0 {
		return nil, fmt.Errorf(
			"line %d: a second YAML document starts here and would be ignored; remove the ---", more.Line)
	}

	asTyped(&root)
	var all map[string]any
	if err := root.Decode(&all); err != nil {
		return nil, withUnseen(err, text)
	}
	return all, nil
}

// unseen is what looks like a space where YAML needs one.
var unseen = regexp.MustCompile(`(?m)^ *(\t|([\w.]+:|-)?\x{a0})`)

// withUnseen adds to an error of YAML the likely cause that no editor shows.
func withUnseen(err error, text []byte) error {
	at := unseen.FindIndex(text)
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

// asTyped makes texts of all plain values below a node.
func asTyped(n *yaml.Node) {
	switch n.ShortTag() {
	case "!!int", "!!float", "!!bool", "!!timestamp":
		n.Tag = "!!str"
	}
	for _, inner := range n.Content {
		asTyped(inner)
	}
}

// valueOf makes what a setting wants of a text, wherever it comes from. Other values come from flags, and are right.
func valueOf(_, to reflect.Type, data any) (any, error) {
	text, ok := data.(string)
	if !ok {
		return data, nil
	}

	text = strings.TrimRight(text, "\r\n") // of a file that holds a secret, or was written on Windows
	if to == reflect.TypeFor[time.Duration]() {
		d, err := time.ParseDuration(strings.TrimSpace(text))
		if err != nil {
			return nil, fmt.Errorf("%q is not a duration, such as 90s, 15m or 2h", text)
		}
		return d, nil
	}
	if isProviderList(to) {
		return parseProviderList(text)
	}

	switch to.Kind() {
	case reflect.Int:
		return whole(strings.TrimSpace(text))
	case reflect.Float64:
		n, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
		if err != nil && text != "" {
			return nil, fmt.Errorf("%q is not a number", text)
		}
		return n, nil
	case reflect.Bool:
		return truth(strings.TrimSpace(text))
	case reflect.Slice:
		return split(text), nil
	}
	return text, nil
}

// octal is a number that some programs read to the base of 8, and people do not.
var octal = regexp.MustCompile(`^[+-]?0[0-9]`)

func whole(text string) (int, error) {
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

func truth(text string) (bool, error) {
	switch strings.ToLower(text) {
	case "true", "t", "1", "yes", "on":
		return true, nil
	case "false", "f", "0", "no", "off", "":
		return false, nil
	}
	return false, fmt.Errorf("%q is neither true nor false", text)
}

// split reads a list in one text, with commas.
func split(text string) []string {
	all := []string{}
	for s := range strings.SplitSeq(text, ",") {
		if s = strings.TrimSpace(s); s != "" {
			all = append(all, s)
		}
	}
	return all
}

// faultsOf says of each setting that cannot be read why.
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

// hostsOf brings the hosts that are some to the form that browsers send; the others are for Validate to find.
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
