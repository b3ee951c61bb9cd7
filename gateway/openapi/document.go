package openapi

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"

	"go.yaml.in/yaml/v3"
)

// rootFile is the file into which the other parts are merged.
const rootFile = "openapi.yaml"

// Document is the merged OpenAPI description. It is immutable.
type Document struct {
	root *yaml.Node
	json []byte
}

// Load merges the parts and completes the operations of the routes. It fails if an embedded file is invalid or a route
// has no operation.
func Load(routes []Route) (*Document, error) { return load(parts, routes) }

func load(files fs.FS, routes []Route) (*Document, error) {
	names, err := fs.Glob(files, "*.yaml")
	if err != nil {
		return nil, err
	}
	root, err := readPart(files, rootFile)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		if name == rootFile {
			continue
		}
		part, err := readPart(files, name)
		if err != nil {
			return nil, err
		}
		if err := merge(root, part, ""); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	d := &Document{root: root}
	if err := d.derive(routes); err != nil {
		return nil, err
	}
	disambiguateNames(root)
	var b bytes.Buffer
	if err := writeJSON(&b, root); err != nil {
		return nil, err
	}
	d.json = b.Bytes()
	return d, nil
}

// JSON returns the document as JSON, with members in source order. The caller must not modify the result.
func (d *Document) JSON() []byte { return d.json }

func readPart(files fs.FS, name string) (*yaml.Node, error) {
	b, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	var n yaml.Node
	if err := yaml.Unmarshal(b, &n); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if len(n.Content) != 1 || n.Content[0].Kind != yaml.MappingNode {
		return nil, fmt.Errorf("%s is not a mapping", name)
	}
	return n.Content[0], nil
}

// merge adds the members of part to into. Only top-level mappings and the sections of components may occur in both; any
// other duplicate is an error.
func merge(into, part *yaml.Node, at string) error {
	for i := 0; i+1 < len(part.Content); i += 2 {
		key := part.Content[i]
		value := part.Content[i+1]
		path := at + "/" + key.Value
		there := member(into, key.Value)
		switch {
		case there == nil:
			into.Content = append(into.Content, key, value)
		case at == "" || at == "/components":
			if there.Kind != yaml.MappingNode || value.Kind != yaml.MappingNode {
				return fmt.Errorf("%s is there twice", path)
			}
			if err := merge(there, value, path); err != nil {
				return err
			}
		default:
			return fmt.Errorf("%s is there twice", path)
		}
	}
	return nil
}

// disambiguateNames renames parameters and responses that share a name with a schema, because code generators put all
// three in one namespace.
func disambiguateNames(root *yaml.Node) {
	components := member(root, "components")
	if components == nil {
		return
	}
	renamed := map[string]string{}
	for kind, suffix := range map[string]string{"parameters": "Parameter", "responses": "Answer"} {
		all := member(components, kind)
		schemas := member(components, "schemas")
		if all == nil || schemas == nil {
			continue
		}
		for i := 0; i < len(all.Content); i += 2 {
			if name := all.Content[i]; member(schemas, name.Value) != nil {
				path := "#/components/" + kind + "/"
				renamed[path+name.Value] = path + name.Value + suffix
				name.Value += suffix
			}
		}
	}
	updateReferences(root, renamed)
}

// updateReferences rewrites the references to renamed components.
func updateReferences(n *yaml.Node, renamed map[string]string) {
	if to, ok := renamed[n.Value]; ok && n.Kind == yaml.ScalarNode {
		n.Value = to
	}
	for _, c := range n.Content {
		updateReferences(c, renamed)
	}
}

// writeJSON writes a node with its members in their order.
func writeJSON(b *bytes.Buffer, n *yaml.Node) error {
	switch n.Kind {
	case yaml.AliasNode:
		return writeJSON(b, n.Alias)
	case yaml.ScalarNode:
		return writeScalar(b, n)
	case yaml.SequenceNode:
		b.WriteByte('[')
		for i, item := range n.Content {
			if i > 0 {
				b.WriteByte(',')
			}
			if err := writeJSON(b, item); err != nil {
				return err
			}
		}
		b.WriteByte(']')
		return nil
	case yaml.MappingNode:
		b.WriteByte('{')
		for i := 0; i+1 < len(n.Content); i += 2 {
			if i > 0 {
				b.WriteByte(',')
			}
			writeString(b, n.Content[i].Value)
			b.WriteByte(':')
			if err := writeJSON(b, n.Content[i+1]); err != nil {
				return err
			}
		}
		b.WriteByte('}')
		return nil
	}
	return errors.New("a YAML node of no known kind")
}

func writeScalar(b *bytes.Buffer, n *yaml.Node) error {
	switch n.ShortTag() {
	case "!!null":
		b.WriteString("null")
	case "!!bool", "!!int", "!!float":
		if !json.Valid([]byte(n.Value)) {
			return fmt.Errorf("line %d: %q is not written as JSON has it", n.Line, n.Value)
		}
		b.WriteString(n.Value)
	default:
		writeString(b, n.Value)
	}
	return nil
}

func writeString(b *bytes.Buffer, s string) {
	e := json.NewEncoder(b)
	e.SetEscapeHTML(false)
	_ = e.Encode(s) // encoding a string into a buffer cannot fail
	b.Truncate(b.Len() - 1)
}
