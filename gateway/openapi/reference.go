package openapi

import (
	"bytes"
	"encoding/json"
	"html/template"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Reference is the content of the API reference, which has one page per subject.
type Reference struct {
	Title, Version string
	Intro          template.HTML
	Subjects       []Subject
	Schemas        []SchemaDoc
}

// Subject is a page: the operations with one tag.
type Subject struct {
	Slug, Name, Description string
	Operations              []OperationDoc
}

// OperationDoc is an operation prepared for display.
type OperationDoc struct {
	ID, Method, Path, Summary string
	Description               template.HTML
	Access, Recent, Key       string // who may call, and what else they need
	Limit                     string // of the body
	Parameters                []Row
	Bodies                    []MediaDoc
	Responses                 []ResponseDoc
	Curl                      string
	Target, Sample            string // path and body of the example, if it is JSON
	Matches, Sendable         bool   // needs If-Match; can be tried from a page
}

// At returns a copy of the operation with the server's address in its curl command.
func (d OperationDoc) At(address string) OperationDoc {
	d.Curl = strings.ReplaceAll(d.Curl, "$URL", address)
	return d
}

// leadingOperations are listed first, in this order, because new users need them first. The others follow in source
// order.
var leadingOperations = []string{"signUp", "createToken", "getMe", "signIn", "signOut", "editMe", "listNames"}

func displayRank(op OperationDoc) int {
	if i := slices.Index(leadingOperations, op.ID); i >= 0 {
		return i
	}
	return len(leadingOperations)
}

// ResponseDoc is a response prepared for display.
type ResponseDoc struct {
	Status, Meaning string // "404", "Not Found"
	Description     template.HTML
	Headers         []Row
	Bodies          []MediaDoc
	Good            bool
}

// MediaDoc is a body in one media type.
type MediaDoc struct {
	Type     string
	Schema   TypeDoc
	Rows     []Row // the members of a request's body
	Examples []ExampleDoc
}

// ExampleDoc is an example, indented.
type ExampleDoc struct{ Title, Text string }

// SchemaDoc is a named schema.
type SchemaDoc struct {
	Name        string
	Description template.HTML
	Type        TypeDoc
	Rows        []Row
}

// Row describes a parameter, a header or a member.
type Row struct {
	Name, Where string // Where: path, query, header
	Required    bool
	Type        TypeDoc
	Description template.HTML
}

// TypeDoc describes a type with a phrase, the name of a schema to link to, and its constraints.
type TypeDoc struct {
	Words, Name, Rules string
}

// Reference builds the content of the API reference.
func (m *Model) Reference() *Reference {
	r := &Reference{Title: m.Title, Version: m.Version, Intro: prose(m.Description)}
	for _, t := range m.Tags {
		s := Subject{Slug: strings.ToLower(t.Name), Name: t.Name, Description: t.Description}
		for i := range m.Operations {
			if m.Operations[i].Tags[0] == t.Name {
				s.Operations = append(s.Operations, m.operationDoc(&m.Operations[i]))
			}
		}
		slices.SortStableFunc(s.Operations, func(a, b OperationDoc) int { return displayRank(a) - displayRank(b) })
		r.Subjects = append(r.Subjects, s)
	}
	for _, e := range m.Schemas {
		r.Schemas = append(r.Schemas, SchemaDoc{
			Name:        e.Key,
			Description: prose(e.Value.Description),
			Type:        typeOf(e.Value),
			Rows:        m.rows(e.Value),
		})
	}
	return r
}

func (m *Model) operationDoc(op *Operation) OperationDoc {
	d := OperationDoc{
		ID:          op.ID,
		Method:      op.Method,
		Path:        op.Path,
		Summary:     op.Summary,
		Description: prose(op.Description),
		Access:      accessWords(op),
		Curl:        curl(op),
		Target:      examplePath(op),
		Sendable:    op.ID != "streamEvents" && op.ID != "makeBackup",
	}
	for _, p := range op.Parameters {
		d.Matches = d.Matches || p.Name == "If-Match"
	}
	if op.Body != nil && op.Body.Content[0].Key == "application/json" {
		d.Sample = example(&op.Body.Content[0].Value)
	} else if op.Body != nil {
		d.Sendable = false
	}
	if op.KeyScope != "" {
		d.Key = "API keys require the " + op.KeyScope + " scope."
	}
	if op.Recent {
		d.Recent = "With a session cookie, the user must have signed in or reauthenticated in the last 15 minutes."
	}
	for _, p := range op.Parameters {
		d.Parameters = append(d.Parameters, Row{p.Name, p.In, p.Required, typeOf(p.Schema), prose(p.Description)})
	}
	if op.Body != nil {
		d.Limit = bytesOf(op.BodyLimit)
		d.Bodies = m.bodies(op.Body.Content, true)
	}
	for _, r := range op.Responses {
		d.Responses = append(d.Responses, m.responseDoc(r.Key, r.Value))
	}
	return d
}

func (m *Model) responseDoc(status string, r Response) ResponseDoc {
	d := ResponseDoc{
		Status:      status,
		Description: prose(r.Description),
		Bodies:      m.bodies(r.Content, false),
		Good:        status[0] == '2',
	}
	if n, err := strconv.Atoi(status); err == nil {
		d.Meaning = http.StatusText(n)
	}
	for _, h := range r.Headers {
		d.Headers = append(d.Headers, Row{
			Name:        h.Key,
			Type:        typeOf(h.Value.Schema),
			Description: prose(h.Value.Description),
		})
	}
	return d
}

func (m *Model) bodies(content Map[Media], members bool) []MediaDoc {
	var all []MediaDoc
	for _, c := range content {
		d := MediaDoc{Type: c.Key, Schema: typeOf(c.Value.Schema)}
		if members {
			d.Rows = m.rows(c.Value.Schema)
		}
		if !c.Value.Example.IsZero() {
			d.Examples = append(d.Examples, ExampleDoc{Text: pretty(&c.Value.Example)})
		}
		for _, e := range c.Value.Examples {
			d.Examples = append(d.Examples, ExampleDoc{e.Value.Summary, pretty(&e.Value.Value)})
		}
		all = append(all, d)
	}
	return all
}

// rows returns the properties of an object, including those from references and allOf.
func (m *Model) rows(s *Schema) []Row {
	if s == nil {
		return nil
	}
	if s.Ref != "" {
		target, _ := m.Schemas.Get(s.Name())
		return m.rows(target)
	}
	var rows []Row
	for _, part := range s.AllOf {
		rows = append(rows, m.rows(part)...)
	}
	for _, p := range s.Properties {
		required := false
		for _, name := range s.Required {
			required = required || name == p.Key
		}
		rows = append(rows, Row{
			Name:        p.Key,
			Required:    required,
			Type:        typeOf(p.Value),
			Description: prose(p.Value.Description),
		})
	}
	if len(rows) == 0 && s.Content != nil {
		return m.rows(s.Content)
	}
	return rows
}

// accessWords says who may call an operation.
func accessWords(op *Operation) string {
	words := "Anyone."
	for _, requirement := range op.Security {
		if len(requirement) == 0 {
			return "Anyone. Authenticated users may see more."
		}
		words = "Authenticated users."
		for _, roles := range requirement {
			for _, role := range roles {
				words = map[string]string{"moderator": "Moderators and operators.", "operator": "Operators."}[role]
			}
			if len(roles) > 0 {
				return words
			}
		}
	}
	return words
}

func bytesOf(n int) string {
	switch {
	case n >= 1<<20:
		return strconv.Itoa(n>>20) + " MiB"
	case n >= 1<<10:
		return strconv.Itoa(n>>10) + " KiB"
	}
	return strconv.Itoa(n) + " bytes"
}

// examplePath returns an operation's path and required query parameters, filled with their example values.
func examplePath(op *Operation) string {
	path := op.Path
	var query []string
	for _, p := range op.Parameters {
		switch {
		case p.In == "path":
			path = strings.Replace(path, "{"+p.Name+"}", p.Example.Value, 1)
		case p.In == "query" && p.Required:
			query = append(query, p.Name+"="+strings.ReplaceAll(p.Example.Value, " ", "+"))
		}
	}
	if len(query) > 0 {
		path += "?" + strings.Join(query, "&")
	}
	return path
}

// curl returns a command that sends the operation's example. The reader supplies $URL and $TOKEN.
func curl(op *Operation) string {
	var b strings.Builder
	b.WriteString("curl")
	if op.Method != http.MethodGet {
		b.WriteString(" -X " + op.Method)
	}
	b.WriteString(` "$URL` + examplePath(op) + `"`)
	header := func(h string) { b.WriteString(" \\\n  -H " + h) }
	if len(op.Security) > 0 && len(op.Security[0]) > 0 {
		header(`"Authorization: Bearer $TOKEN"`)
	}
	for _, p := range op.Parameters {
		if p.Name == "If-Match" && p.Required {
			header(`'If-Match: "2"'`)
		}
	}
	if op.Body != nil {
		c := op.Body.Content[0]
		header("'Content-Type: " + c.Key + "'")
		b.WriteString(" \\\n  --data-binary " + curlData(&c.Value))
	}
	return b.String()
}

// example returns the first example of a body, or "" if it has none, as with binary bodies.
func example(m *Media) string {
	first := &m.Example
	if len(m.Examples) > 0 {
		first = &m.Examples[0].Value.Value
	}
	if first.IsZero() || first.Kind == yaml.ScalarNode {
		return first.Value
	}
	var b bytes.Buffer
	_ = writeJSON(&b, first) // the whole document has already been encoded without error
	return b.String()
}

// curlData returns a body's example as a shell argument, or a file reference for a binary body.
func curlData(m *Media) string {
	text := example(m)
	if text == "" {
		return "@rule.wasm"
	}
	return "'" + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "'", `'\''`) + "'"
}

// pretty formats an example as indented JSON. Strings are returned unchanged.
func pretty(n *yaml.Node) string {
	if n.Kind == yaml.ScalarNode && n.ShortTag() == "!!str" {
		return n.Value
	}
	var compact, out bytes.Buffer
	if writeJSON(&compact, n) != nil || json.Indent(&out, compact.Bytes(), "", "  ") != nil {
		return ""
	}
	return out.String()
}
