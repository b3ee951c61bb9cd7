package schemaform

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"
)

const testSchema = `{"type": "object", "$defs": {
	"action": {"enum": ["flag", "hold"], "default": "hold", "title": "Action"},
	"tree": {"type": "object", "properties": {"name": {"type": "string"}, "next": {"$ref": "#/$defs/tree"}}}},
"properties": {
	"enabled": {"type": "boolean", "default": true},
	"maxLinks": {"type": "integer", "minimum": 1, "maximum": 9, "default": 5},
	"id": {"type": "integer"},
	"ratio": {"anyOf": [{"type": "number", "exclusiveMinimum": 0}, {"type": "null"}]},
	"note": {"type": ["string", "null"], "maxLength": 5},
	"action": {"$ref": "#/$defs/action", "title": "On match"},
	"level": {"oneOf": [{"const": 1, "title": "Low"}, {"const": 2, "title": "High"}]},
	"words": {"type": "array", "items": {"type": "string"}, "maxItems": 2},
	"limits": {"type": "object", "default": {"a": 1, "b": 2},
		"properties": {"a": {"type": "integer"}, "b": {"type": "integer"}}},
	"windows": {"type": "array", "maxItems": 3, "items": {"type": "object", "required": ["items", "action"],
		"properties": {"items": {"type": "integer"}, "label": {"type": "string"},
			"action": {"allOf": [{"$ref": "#/$defs/action"}]}}}},
	"tree": {"$ref": "#/$defs/tree"},
	"a.b c": {"type": "string"},
	"map": {"type": "object", "additionalProperties": {"type": "string"}}}}`

func newForm(t testing.TB, schema, config string) *Form {
	t.Helper()
	form, err := New([]byte(schema), []byte(config), nil)
	if err != nil {
		t.Fatal(err)
	}
	return form
}

// find returns the field at a path of property names and indexes, such as "windows/0/items" or "windows/0/remove".
func find(form *Form, path string) *Field {
	f := form.Root
	for element := range strings.SplitSeq(path, "/") {
		parent := f
		if f = parent.Remove; element == "remove" {
			continue
		}
		for i, child := range parent.Fields {
			if child.key == element || parent.Kind == List && fmt.Sprint(i) == element {
				f = child
			}
		}
	}
	return f
}

// submit returns what a browser sends after edits, which are pairs of a path and a value.
func submit(form *Form, edits ...string) url.Values {
	values := url.Values{}
	for f := range form.Root.All() {
		if f.isControl() {
			values.Set(f.Name, f.Value)
			values.Set(InitialPrefix+f.Name, f.Initial)
		}
	}
	for i := 0; i < len(edits); i += 2 {
		values.Set(find(form, edits[i]).Name, edits[i+1])
	}
	return values
}

func TestFields(t *testing.T) {
	form := newForm(t, testSchema, `{"note": "a\nb", "words": [" padded"], "level": 2, "ratio": null}`)
	for path, want := range map[string]string{
		"enabled": "checkbox Enabled 1", "maxLinks": "number Max links 5", "ratio": "number Ratio ",
		"note": "multiline Note a\nb", "action": "select On match hold", "level": "select Level High",
		"words": "readonly Words ", "limits/b": "number B 2", "windows/0/action": "select Action hold",
		"tree/next": "readonly Next ", "map": "readonly Map ",
	} {
		if f := find(form, path); fmt.Sprint(f.Kind, " ", f.Title, " ", f.Display()) != want {
			t.Errorf("%s: %s %s %s, want %s", path, f.Kind, f.Title, f.Display(), want)
		}
	}
}

func TestEdits(t *testing.T) {
	const windows = `{"windows":[{"items":1,"action":"flag","x":1.50},{"items":2,"action":"flag"}]}`
	for _, tc := range []struct {
		config string
		edits  []string
		want   string // the config, or the error of the first edited field
	}{
		{`{}`, []string{"enabled", ""}, `{"enabled":false}`},
		{`{"z": 1e2, "map": {"k": "\u00e9"}}`, []string{"maxLinks", "07"},
			`{"z":1e2,"map":{"k":"\u00e9"},"maxLinks":7}`},
		{`{"maxLinks":3,"note":null}`, []string{"maxLinks", ""}, `{"note":null}`},
		{`{}`, []string{"id", "9007199254740993"}, `{"id":9007199254740993}`},
		{`{}`, []string{"id", "1e3", "ratio", ".5"}, `{"id":1000,"ratio":0.5}`},
		{`{}`, []string{"action", `"flag"`, "level", "2"}, `{"action":"flag","level":2}`},
		{`{}`, []string{"words", " a \n\n<b>\n"}, `{"words":["a","<b>"]}`},
		{`{}`, []string{"a.b c", `"`}, `{"a.b c":"\""}`},
		{`{}`, []string{"limits/a", "3"}, `{"limits":{"a":3,"b":2}}`},
		{`{}`, []string{"limits/a", "", "limits/b", ""}, `{"limits":{}}`},
		{`{}`, []string{"windows/0/items", "4"}, `{"windows":[{"items":4,"action":"hold"}]}`},
		{windows, []string{"windows/0/items", "9", "windows/1/remove", "1"},
			`{"windows":[{"items":9,"action":"flag","x":1.50}]}`},
		{windows, []string{"windows/0/items", ""}, "This field is required."},
		{`{}`, []string{"windows/0/items", "", "windows/0/label", "x"}, "This field is required."},
		{`{}`, []string{"maxLinks", "10"}, "Enter a number of at most 9."},
		{`{}`, []string{"maxLinks", "1.5"}, "Enter a whole number."},
		{`{}`, []string{"ratio", "NaN"}, "Enter a number."},
		{`{}`, []string{"ratio", "0"}, "Enter a number greater than 0."},
		{`{}`, []string{"note", "éééééé"}, "Too many characters: the maximum is 5."},
		{`{}`, []string{"words", "a\nb\nc"}, "Too many entries: the maximum is 2."},
		{`{}`, []string{"action", `"flag","x":1`}, "Choose one of the options."},
	} {
		form := newForm(t, testSchema, tc.config)
		form.Fill(submit(form, tc.edits...))
		config, _ := form.Config()
		got := string(config)
		if len(form.Errors()) > 0 {
			got = find(form, tc.edits[0]).Error
		}
		if got != tc.want {
			t.Errorf("%s with %q: %s, want %s", tc.config, tc.edits, got, tc.want)
		}
	}
}

func TestStaleEdits(t *testing.T) {
	const one, two, three = `{"items":1,"action":"flag"}`, `{"items":2,"action":"flag"}`, `{"items":3,"action":"flag"}`
	old := newForm(t, testSchema, `{"maxLinks":2,"id":1,"windows":[`+one+`,`+two+`]}`)
	sent := submit(old, "id", "7", "windows/0/label", "gone", "windows/1/label", "moved")
	form := newForm(t, testSchema, `{"maxLinks":3,"id":1,"windows":[`+two+`,`+three+`]}`)
	if unmatched := form.Fill(sent); len(unmatched) != 1 || unmatched[0].Value != "gone" {
		t.Errorf("unmatched edits: %v", unmatched)
	}
	want := `{"maxLinks":3,"id":7,"windows":[{"items":2,"action":"flag","label":"moved"},` + three + `]}`
	if config, _ := form.Config(); string(config) != want {
		t.Errorf("%s, want %s", config, want)
	}
}

func TestReject(t *testing.T) {
	form := newForm(t, testSchema, `{"windows":[{"items":1,"action":"flag"},{"items":2,"action":"flag"}]}`)
	form.Fill(submit(form, "windows/0/remove", "1", "windows/1/items", "3", "words", "a\nb"))
	form.Config()
	if !form.Reject("/windows/0/items", "Odd.") || find(form, "windows/1/items").Error != "Odd." {
		t.Errorf("the error is at %v", form.Errors())
	}
	if !form.Reject("/words/1", "Short.") || find(form, "words").Error != "Entry 2: Short." {
		t.Errorf("the error is %q", find(form, "words").Error)
	}
	if form.Reject("/unknown", "No.") {
		t.Error("an unknown path has a field")
	}
}

// References can describe a form that is exponentially larger than the schema.
func TestFormSizeIsBounded(t *testing.T) {
	defs := `"d8": {"type": "string", "description": "` + strings.Repeat("x", 5000) + `"}`
	for depth := range 8 {
		var properties []string
		for i := range 20 {
			properties = append(properties, fmt.Sprintf(`"p%d": {"$ref": "#/$defs/d%d"}`, i, depth+1))
		}
		defs += fmt.Sprintf(`, "d%d": {"properties": {%s}}`, depth, strings.Join(properties, ","))
	}
	form := newForm(t, `{"$ref": "#/$defs/d0", "$defs": {`+defs+`}}`, `{"p19":{"p0":{}}}`)
	size := 0
	for f := range form.Root.All() {
		size += fieldSize + len(f.Description)
	}
	form.Fill(submit(form, strings.Repeat("p0/", 7)+"p0", "v"))
	config, _ := form.Config()
	if !form.Truncated || size > maxFormSize+1000 ||
		!strings.HasPrefix(string(config), `{"p19":{"p0":{}},"p0":{"p0":`) {
		t.Errorf("truncated %v, size %d, config %s", form.Truncated, size, config)
	}
}

// For any schema and config: control names are unique, an untouched form changes nothing unless a required value is
// missing, and any edit gives valid JSON.
func FuzzForm(f *testing.F) {
	f.Add(testSchema, `{"note": "a\r\nb", "x": [1, 2.0], "windows": [{"items": 1}, {"items": 1}, 7], "id": 1e999}`, "1")
	f.Add(`{"$ref": "#", "allOf": [{"$ref": "#"}], "properties": {"a": {"$ref": "#"}, "": true}}`,
		`{"a": {"a": 1}}`, "")
	f.Add(`{"properties": {"a": {"type": "array", "items": {"$ref": "#/properties/a"}}}}`, `{"a": [[], [[]]]}`, "\x00")
	f.Fuzz(func(t *testing.T, schema, config, typed string) {
		form, err := New([]byte(schema), []byte(config), nil)
		if err != nil {
			return
		}
		names, incomplete := map[string]bool{}, false
		for f := range form.Root.All() {
			if names[f.Name] {
				t.Errorf("two fields are named %s", f.Name)
			}
			names[f.Name] = true
		}
		for _, f := range form.Root.Fields {
			incomplete = incomplete || f.required && !f.present
		}
		values := submit(form)
		form.Fill(values)
		if got, changed := form.Config(); !incomplete && (changed || string(got) != strings.TrimSpace(config)) {
			t.Errorf("an untouched form gives %s", got)
		}
		for name := range names {
			values.Set(name, typed)
		}
		form.Fill(values)
		if got := form.Root.encodeGroup(""); !json.Valid(got) {
			t.Errorf("edits give %s", got)
		}
	})
}
