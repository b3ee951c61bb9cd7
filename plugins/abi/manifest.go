package abi

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/text/locale"
	"ticketing/internal/textfile"
)

// ManifestSection is the name of the custom section that holds a module's manifest.
const ManifestSection = "ticketing.manifest"

// ParseManifest is [ParseManifestTests], but returns only those properties of the tests that a [domain.GoldenCase] has.
func ParseManifest(section []byte) (domain.Manifest, []domain.GoldenCase, error) {
	m, tests, err := ParseManifestTests(section)
	var cases []domain.GoldenCase
	for i := range tests {
		t := &tests[i].Item
		item := domain.GoldenItem{
			Title:     t.Title,
			Text:      t.Text,
			Author:    t.Author.Name,
			AuthorAge: t.AuthorAge,
			Rev:       t.Rev,
			Counts:    t.Counts,
			Moderator: t.Moderator,
			Operator:  t.Operator,
			Repeat:    t.Repeat,
		}
		item.Locale, _ = locale.Parse(t.Locale)     // checkGolden has parsed it
		_ = item.Kind.UnmarshalText([]byte(t.Kind)) // an empty kind stays zero
		if t.Images != nil {
			item.Images = &t.Images
		}
		cases = append(cases,
			domain.GoldenCase{Name: tests[i].Name, Config: tests[i].Config, Item: item, Want: tests[i].Want})
	}
	return m, cases, err
}

// ParseManifestTests parses the contents of a manifest section. It rejects unknown properties, fields and capabilities,
// and any data after the JSON object. Errors have the kind [domain.Invalid], and say where the problem is.
func ParseManifestTests(section []byte) (domain.Manifest, []domain.GoldenTest, error) {
	var m struct {
		domain.Manifest
		Golden []domain.GoldenTest `json:"golden"`
	}
	if len(section) > domain.MaxManifest {
		return domain.Manifest{}, nil, fault("it has %d bytes; at most %d are allowed", len(section),
			domain.MaxManifest)
	}

	d := json.NewDecoder(bytes.NewReader(section))
	var object json.RawMessage
	if err := d.Decode(&object); err != nil {
		return domain.Manifest{}, nil, fault("%v", err)
	}
	if err := textfile.Strict(object, &m); err != nil {
		return domain.Manifest{}, nil, faultAt(err)
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return domain.Manifest{}, nil, fault("unexpected data after the JSON object")
	}

	m.Manifest.Golden = len(m.Golden)
	if err := checkManifest(&m.Manifest); err != nil {
		return domain.Manifest{}, nil, err
	}
	if err := checkGolden(m.Golden); err != nil {
		return domain.Manifest{}, nil, err
	}
	return m.Manifest, m.Golden, nil
}

func fault(format string, args ...any) error {
	return domain.Errorf(domain.Invalid, "The module's manifest is invalid: %s.", fmt.Sprintf(format, args...))
}

// faultAt is like fault, and wraps a [*textfile.PathError], with which [ReadManifest] finds the line.
func faultAt(cause error) error {
	return &locatedFault{fault("%v", cause), cause}
}

type locatedFault struct {
	error
	cause error
}

func (f *locatedFault) Unwrap() []error { return []error{f.error, f.cause} }

func checkManifest(m *domain.Manifest) error {
	switch {
	case m.Name == "" || len(m.Name) > 64:
		return fault("name must have 1 to 64 bytes")
	case m.ABI != Name:
		return fault("abi is %q; this server supports %q", short(m.ABI), Name)
	case len(m.Version) > 64:
		return fault("version has more than 64 bytes")
	case len(m.Description) > domain.MaxDescription:
		return fault("description has more than %d bytes", domain.MaxDescription)
	case len(m.Config) > 0 && !isObject(m.Config):
		return fault("config must be a JSON Schema object")
	}

	fields, err := FieldsOf(m.Fields)
	if err != nil {
		return err
	}

	can, err := CapabilitiesOf(m.Capabilities)
	if err != nil {
		return err
	}

	in, err := FieldSetOf(m.MatchIn)
	unsearchable := in &^ FieldSet(fields&SearchedFields)
	switch {
	case err != nil:
		return err
	case unsearchable != 0:
		return fault("matchIn lists %q, which is not a text field that the module declares", unsearchable.Words()[0])
	case in != 0 && !can.Has(CanMatch):
		return fault("matchIn requires the capability match")
	}
	return nil
}

func checkGolden(cases []domain.GoldenTest) error {
	if len(cases) > domain.MaxGoldenCases {
		return fault("it has %d golden tests; at most %d are allowed", len(cases), domain.MaxGoldenCases)
	}

	names := map[string]bool{}
	for i := range cases {
		if p := checkTest(&cases[i], names); p != nil {
			path := fmt.Sprintf("golden[%d].%s", i, p.Path)
			return faultAt(&textfile.PathError{Path: path, Message: path + ": " + p.Message})
		}
		names[cases[i].Name] = true
	}
	return nil
}

func checkTest(c *domain.GoldenTest, taken map[string]bool) *ruleitem.Problem {
	switch {
	case c.Name == "" || len(c.Name) > 100:
		return &ruleitem.Problem{Path: "name", Message: "must have 1 to 100 bytes"}
	case taken[c.Name]:
		return &ruleitem.Problem{Path: "name", Message: fmt.Sprintf("two golden tests are named %q", c.Name)}
	case len(c.Config) > 0 && !isObject(c.Config):
		return &ruleitem.Problem{Path: "config", Message: "must be an object"}
	}

	item := c.Item
	if new(domain.ItemKind).UnmarshalText([]byte(item.Kind)) == nil {
		item.Kind = "" // a stored module may test a kind that rules never evaluate, and must still load
	}
	p := ruleitem.Check(&item)
	if p != nil {
		p.Path = "item." + p.Path
	}
	return p
}

func isObject(raw json.RawMessage) bool {
	raw = bytes.TrimSpace(raw)
	return len(raw) > 0 && raw[0] == '{'
}

// FindManifest returns the contents of a module's manifest section, or nil if there is none. It returns a
// [domain.Invalid] error if the module has two manifests or malformed sections.
func FindManifest(module []byte) ([]byte, error) {
	var found []byte
	err := eachSection(module, func(whole []byte, custom string, contents []byte) error {
		if custom != ManifestSection {
			return nil
		}
		if found != nil {
			return domain.Errorf(domain.Invalid, "The module has two manifests.")
		}
		found = contents[:len(contents):len(contents)]
		if found == nil {
			found = []byte{}
		}
		return nil
	})
	return found, err
}

// AppendManifest returns a copy of the module with the manifest as its last section, replacing any existing manifest.
// It returns a [domain.Invalid] error if [ParseManifest] rejects the manifest, or the module has malformed sections.
func AppendManifest(module, manifest []byte) ([]byte, error) {
	if _, _, err := ParseManifest(manifest); err != nil {
		return nil, err
	}

	out := make([]byte, 0, len(module)+len(manifest)+32)
	out = append(out, module[:min(8, len(module))]...)
	err := eachSection(module, func(whole []byte, custom string, _ []byte) error {
		if custom != ManifestSection {
			out = append(out, whole...)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}

	body := append(binary.AppendUvarint(nil, uint64(len(ManifestSection))), ManifestSection...)
	body = append(body, manifest...)
	out = binary.AppendUvarint(append(out, 0), uint64(len(body)))
	return append(out, body...), nil
}

// eachSection calls f with the full encoding, the name and the contents of each section of a module. Only custom
// sections have a name.
func eachSection(module []byte, f func(whole []byte, custom string, contents []byte) error) error {
	broken := domain.Errorf(domain.Invalid, "This is not a WebAssembly module, or it is truncated.")
	if len(module) < 8 || string(module[:8]) != "\x00asm\x01\x00\x00\x00" {
		return broken
	}

	for rest := module[8:]; len(rest) > 0; {
		size, n := binary.Uvarint(rest[1:])
		if n <= 0 || size > uint64(len(rest)-1-n) {
			return broken
		}
		end := 1 + n + int(size)
		whole := rest[:end]
		contents := rest[1+n : end]
		custom := ""
		if rest[0] == 0 {
			length, k := binary.Uvarint(contents)
			if k <= 0 || length > uint64(len(contents)-k) {
				return broken
			}
			custom = string(contents[k : k+int(length)])
			contents = contents[k+int(length):]
		}
		if err := f(whole, custom, contents); err != nil {
			return err
		}
		rest = rest[end:]
	}
	return nil
}
