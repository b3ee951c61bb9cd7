package javascript

import (
	"encoding/json"
	"regexp"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/rulefield"
	"ticketing/plugins/abi"
)

// runtimeKeyword marks the manifest of a script. It is an annotation in the configuration schema, because that is the
// only part of a manifest that every release accepts and stores with properties that it does not know.
const runtimeKeyword = "x-runtime"

// IsScript reports whether a manifest says that its module is a script.
func IsScript(m domain.Manifest) bool {
	var schema map[string]json.RawMessage
	return json.Unmarshal(m.Config, &schema) == nil && string(schema[runtimeKeyword]) == `"javascript"`
}

// A property is a field as a script sees it. Its type selects one of the readers in runtime.js.
type property struct {
	name, typ string
	id        abi.FieldID
}

func properties() []property {
	all := []property{
		{"kind", "kind", abi.FieldKind},
		{"id", "id", abi.FieldItem},
		{"post", "id", abi.FieldPost},
		{"parent", "id", abi.FieldParent},
		{"title", "text", abi.FieldTitle},
		{"text", "text", abi.FieldText},
		{"author", "id", abi.FieldAuthor},
		{"authorAge", "number", abi.FieldAuthorAge},
		{"approved", "number", abi.FieldApproved},
		{"rejected", "number", abi.FieldRejected},
		{"held", "number", abi.FieldHeld},
		{"reports", "number", abi.FieldReports},
		{"locale", "text", abi.FieldLocale},
		{"revision", "number", abi.FieldRevision},
		{"authorName", "text", abi.FieldAuthorName},
		{"accountAge", "number", abi.FieldAccountAge},
		{"textLength", "number", abi.FieldLength},
		{"emailVerified", "boolean", abi.FieldEmailVerified},
		{"emailDomain", "text", abi.FieldEmailDomain},
		{"itemReports", "number", abi.FieldItemReports},
		{"similarAuthors", "number", abi.FieldSimilarAuthors},
		{"domainAuthors", "number", abi.FieldDomainAuthors},
		{"language", "text", abi.FieldLanguage},
		{"attributes", "json", abi.FieldAttributes},
		{"authorHandle", "text", abi.FieldAuthorHandle},
		{"authorId", "text", abi.FieldAuthorID},
		{"images", "array", abi.FieldImages},
	}

	for _, f := range rulefield.All() {
		p := property{f.Property(), "optionalJSON", abi.FieldID(f.ID)}
		switch f.Shape {
		case rulefield.Text, rulefield.Word:
			p.typ = "optionalText"
		case rulefield.Boolean:
			p.typ = "boolean"
		}
		all = append(all, p)
	}
	return all
}

// permissions are what a manifest declares, or what a script needs.
type permissions struct {
	fields       abi.FieldSet
	capabilities abi.Capabilities
}

// helpers returns what each function of the API needs, including the field that it uses by default.
func helpers() map[string]permissions {
	const text, author = 1 << abi.FieldText, 1 << abi.FieldAuthor
	return map[string]permissions{
		"findWord":      {text, abi.CanMatch},
		"findWords":     {text, abi.CanMatch},
		"findPattern":   {text, abi.CanRegex},
		"inList":        {text, abi.CanList},
		"normalized":    {text, abi.CanNorm},
		"textHash":      {text, abi.CanHash},
		"simHash":       {text, abi.CanHash},
		"increment":     {author, abi.CanCount},
		"kv":            {0, abi.CanKeep},
		"randomBits":    {0, abi.CanRandom},
		"scoreOf":       {0, abi.CanReadOutcomes},
		"explain":       {0, abi.CanExplain},
		"requestReview": {0, abi.CanExplain},
		"exempt":        {0, abi.CanExempt},
		"ruleCondition": {0, abi.CanUseConditions},
		"ruleText":      {0, abi.CanUseConditions},
		"tellAuthor":    {0, abi.CanAffectAuthors},
		"labelAuthor":   {0, abi.CanAffectAuthors},
	}
}

var (
	// A property's name follows a dot, is quoted, or is in a destructuring pattern.
	accessed     = regexp.MustCompile("[\\w$)\\]?]\\s*\\.(\\w+)|[\"'`](\\w+)[\"'`]")
	destructured = regexp.MustCompile(`(\{[^{}]*\})\s*(?:=[^=]|\)\s*(?:\{|=>))`)
	namedImports = regexp.MustCompile(`import\s*(\{[^}]*\})\s*from\s*["']ticketing["']`)
	wholeImport  = regexp.MustCompile(`import\s*\*\s*as\s+[\w$]+\s+from\s*["']ticketing["']`)
	word         = regexp.MustCompile(`\w+`)

	// A property is read from a variable named item, is destructured from it or in the exported function's parameter,
	// or is the field argument of a search. A bundler may append a number to the variable's name.
	ofItem = regexp.MustCompile(`\bitem\d*\??\.(\w+)|(\{[^{}]*\})\s*=\s*item\d*\b|` +
		`default\s*=?\s*(?:function\s*\w*\s*)?\(\s*(\{[^{}]*\})|` +
		`\b(?:findWords?|findPattern|inList|normalized|textHash|simHash)\d*\((?:[^(),]*,\s*)?["'](\w+)["']\s*\)`)
)

// namesIn returns the words in the groups of a pattern's matches.
func namesIn(script string, patterns ...*regexp.Regexp) map[string]bool {
	names := map[string]bool{}
	for _, pattern := range patterns {
		for _, groups := range pattern.FindAllStringSubmatch(script, -1) {
			for _, group := range groups[1:] {
				for _, name := range word.FindAllString(group, -1) {
					names[name] = true
				}
			}
		}
	}
	return names
}

// bundledFile matches the comment that esbuild puts before the code of each file.
var bundledFile = regexp.MustCompile(`^// .+\.([cm]?[jt]sx?|json)\n`)

// withoutPackages returns a script without the code that was bundled from node_modules.
func withoutPackages(script string) string {
	var own strings.Builder
	inPackage := false
	for line := range strings.Lines(script) {
		if bundledFile.MatchString(line) {
			inPackage = strings.Contains(line, "node_modules/")
		}
		if !inPackage {
			own.WriteString(line)
		}
	}
	return own.String()
}

// infer returns what a script appears to need. It only looks at names, so it may find too much. If it misses a computed
// name, using that field throws an error that says what to declare.
//
// The fields of package rulefield count only where the author's own code clearly reads them from the item. Libraries
// use names such as item.type everywhere, and a script that declared type by accident would run on events.
func infer(script string) (p permissions) {
	mentioned := namesIn(script, accessed, destructured)
	imported := namesIn(script, namedImports)
	readFromItem := namesIn(withoutPackages(script), ofItem)
	for _, prop := range properties() {
		if readFromItem[prop.name] || (mentioned[prop.name] && prop.id < abi.FieldSlots) {
			p.fields |= 1 << prop.id
		}
	}
	namespace := wholeImport.MatchString(script)
	for name, needs := range helpers() {
		if imported[name] || (namespace && mentioned[name]) {
			p.fields, p.capabilities = p.fields|needs.fields, p.capabilities|needs.capabilities
		}
	}
	if mentioned["random"] {
		p.capabilities |= abi.CanRandom
	}
	return p
}

// declare completes a manifest for a script. Every script gets the log, for its errors, and the time, for Date.
func declare(manifest []byte, script string) ([]byte, permissions, error) {
	m, _, err := abi.ParseManifest(manifest)
	if err != nil {
		return nil, permissions{}, err
	}
	p := infer(script)
	if m.Fields != nil {
		p.fields, _ = abi.FieldSetOf(m.Fields) // ParseManifest has checked both lists
	}
	if m.Capabilities != nil {
		p.capabilities, _ = abi.CapabilitiesOf(m.Capabilities)
	}
	p.capabilities |= abi.CanLog | abi.CanTellTime

	var all map[string]json.RawMessage
	schema := map[string]json.RawMessage{}
	if err := json.Unmarshal(manifest, &all); err != nil {
		return nil, p, err
	}
	if len(m.Config) > 0 {
		if err := json.Unmarshal(m.Config, &schema); err != nil {
			return nil, p, err
		}
	}
	schema[runtimeKeyword] = mustJSON("javascript")
	schema["x-limits"] = mustJSON("large") // see host.HasLargeLimits
	all["config"], all["capabilities"] = mustJSON(schema), mustJSON(p.capabilities.Words())
	all["fields"] = mustJSON(append([]string{}, p.fields.Words()...))
	return mustJSON(all), p, nil
}

// metadata returns the JSON that runtime.js reads.
func (p permissions) metadata(lines []string) []byte {
	var fields [][]any
	for _, prop := range properties() {
		fields = append(fields, []any{prop.name, prop.id.String(), prop.id, prop.typ, p.fields.Has(prop.id)})
	}
	return mustJSON(map[string]any{
		"fields":       fields,
		"capabilities": p.capabilities.Words(),
		"origins":      packOrigins(lines),
	})
}
