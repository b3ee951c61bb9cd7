package clusterconfig

import (
	"bytes"
	"fmt"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"ticketing/config"
)

// Render returns a config as YAML, headed by comment. It includes data and every non-default setting, in the order of
// the struct. That includes secrets, except for the first operator's credentials, which belong to a person.
func Render(c config.Config, comment string) ([]byte, error) {
	c.OperatorEmail = ""
	c.OperatorPassword = ""
	base := defaultsFor(c)
	base.Data = ""

	root := &yaml.Node{Kind: yaml.MappingNode}
	for _, key := range changedKeys(c, base) {
		if err := put(root, key, field(&c, key).Interface()); err != nil {
			return nil, fmt.Errorf("%s: %w", key, err)
		}
	}
	return encode(root, comment)
}

// RenderIdentity returns the settings that change when a node gets a new certificate, as YAML.
func RenderIdentity(id Identity, comment string) ([]byte, error) {
	root := &yaml.Node{Kind: yaml.MappingNode}
	for _, s := range [...][2]string{{"cluster.ca", id.CA}, {"cluster.cert", id.Cert}, {"cluster.key", id.Key}} {
		if err := put(root, s[0], s[1]); err != nil {
			return nil, err
		}
	}
	return encode(root, comment)
}

func encode(root *yaml.Node, comment string) ([]byte, error) {
	var out bytes.Buffer
	if comment != "" {
		out.WriteString("# " + comment + "\n")
	}
	e := yaml.NewEncoder(&out)
	e.SetIndent(2)
	if err := e.Encode(root); err != nil {
		return nil, err
	}
	return out.Bytes(), e.Close()
}

// put adds a setting. A dotted key becomes nested mappings.
func put(root *yaml.Node, key string, v any) error {
	if d, ok := v.(time.Duration); ok {
		v = d.String()
	}
	leaf := new(yaml.Node)
	if err := leaf.Encode(v); err != nil {
		return err
	}
	parts := strings.Split(key, ".")
	for _, p := range parts[:len(parts)-1] {
		root = child(root, p)
	}
	root.Content = append(root.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: parts[len(parts)-1]}, leaf)
	return nil
}

// child returns the nested mapping with a name, and creates it if needed.
func child(n *yaml.Node, name string) *yaml.Node {
	for i := 0; i+1 < len(n.Content); i += 2 {
		if n.Content[i].Value == name {
			return n.Content[i+1]
		}
	}
	c := &yaml.Node{Kind: yaml.MappingNode}
	n.Content = append(n.Content, &yaml.Node{Kind: yaml.ScalarNode, Value: name}, c)
	return c
}
