package authoring

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/rules/ruleitem"
	"ticketing/internal/textfile"
)

// Limits of a sample file, which is evaluated again on every save.
const (
	maxSampleRows  = 20_000
	maxSampleBytes = 32 << 20
)

// A Sample is an item without an expected verdict.
type Sample struct {
	Item domain.TestItem
	Line int // where it starts in its file
}

// startsJSON matches the start of an object, or of an array of objects or strings.
var startsJSON = regexp.MustCompile(`^\s*(\[\s*["{]|\{\s*")`)

// ReadSamples reads plain text with one sample on each line, CSV with a header, JSON Lines or a JSON array. It detects
// the format from the file's name and content. textColumn names the column or property that holds the text; if it is
// empty, the usual names are tried. Entries without text are skipped.
func ReadSamples(r io.Reader, name, textColumn string) (samples []Sample, err error) {
	data, err := readText(r)
	if err != nil {
		return nil, err
	}
	samples, err = parseSamples(data, name, textColumn)
	samples = slices.DeleteFunc(samples, func(s Sample) bool { return strings.TrimSpace(s.Item.Text) == "" })
	switch {
	case err != nil:
		return nil, err
	case len(samples) == 0:
		return nil, errors.New("no samples found; in CSV or JSON, name the column or property with --text")
	case len(samples) > maxSampleRows:
		return nil, fmt.Errorf("the file has %d samples, and the limit is %d", len(samples), maxSampleRows)
	}
	return samples, nil
}

func parseSamples(data []byte, name, textColumn string) ([]Sample, error) {
	columns := []string{"text", "content", "comment", "comment_text", "body", "message"}
	if textColumn != "" {
		columns = []string{textColumn}
	}
	extension := filepath.Ext(strings.TrimSuffix(strings.ToLower(name), ".gz"))
	isCSV := textColumn != "" || extension == ".csv" || extension == ".tsv"
	line, width, comma := findHeader(data, columns)
	switch {
	case startsJSON.Match(data) || slices.Contains([]string{".json", ".jsonl", ".ndjson"}, extension):
		return jsonSamples(data, columns)
	case isCSV && width == 1:
		return columnSamples(data, line, comma)
	case isCSV || (line == 1 && width > 1):
		return tableSamples(data, columns)
	}
	return lineSamples(data), nil
}

// findHeader looks among the first lines for one that names a text column. width excludes empty columns at the end.
// All results are zero if there is no such line.
func findHeader(data []byte, columns []string) (line, width int, comma rune) {
	for text := range strings.Lines(string(data[:min(len(data), 4<<10)])) {
		line++
		if named, _ := textfile.NewHeader(strings.TrimRight(text, ",;|\t\r\n ")); named.Column(columns...) >= 0 {
			whole, _ := textfile.NewHeader(text) // a line that is not CSV has no columns
			return line, named.Width(), whole.Comma
		}
	}
	return 0, 0, 0
}

// readText returns a file's text as UTF-8.
func readText(r io.Reader) ([]byte, error) {
	text, err := textfile.Open(r, "")
	if err != nil {
		return nil, err
	}
	data, err := io.ReadAll(io.LimitReader(textfile.UTF8(text), maxSampleBytes+1))
	if len(data) > maxSampleBytes {
		return nil, fmt.Errorf("the file has more than %d MiB of text", maxSampleBytes>>20)
	}
	return data, err
}

func lineSamples(data []byte) (samples []Sample) {
	number := 0
	for line := range strings.Lines(string(data)) {
		number++
		if text := strings.TrimRight(line, "\r\n"); text != "" {
			samples = append(samples, Sample{domain.TestItem{Text: text}, number})
		}
	}
	return samples
}

// columnSamples reads CSV that has a single column, in which a separator between words is part of the text.
func columnSamples(data []byte, headerLine int, comma rune) (samples []Sample, err error) {
	r := csv.NewReader(bytes.NewReader(data))
	r.Comma = comma
	r.LazyQuotes = true
	r.FieldsPerRecord = -1
	for {
		fields, err := r.Read()
		if errors.Is(err, io.EOF) {
			return samples, nil
		} else if err != nil {
			return nil, err
		}
		for len(fields) > 1 && fields[len(fields)-1] == "" {
			fields = fields[:len(fields)-1]
		}
		if line, _ := r.FieldPos(0); line > headerLine {
			samples = append(samples, Sample{domain.TestItem{Text: strings.Join(fields, string(comma))}, line})
		}
	}
}

func tableSamples(data []byte, textColumns []string) (samples []Sample, err error) {
	t, err := textfile.NewTable(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	text := t.Column(textColumns...)
	title := t.Column("title")
	author := t.Column("author")
	if text < 0 {
		return nil, fmt.Errorf("no column is named %q; choose one of these with --text: %v",
			textColumns[0], &t.Header)
	}
	for {
		if err := t.Next(); errors.Is(err, io.EOF) {
			return samples, nil
		} else if err != nil {
			return nil, fmt.Errorf("line %d: %w", t.Line(), err)
		}
		item := domain.TestItem{Text: t.Value(text), Title: t.Value(title)}
		item.Author.Name = strings.TrimSpace(t.Value(author))
		samples = append(samples, Sample{item, t.Line()})
	}
}

func jsonSamples(data []byte, textProperties []string) (samples []Sample, err error) {
	d := json.NewDecoder(bytes.NewReader(data))
	if bytes.HasPrefix(bytes.TrimSpace(data), []byte("[")) {
		_, _ = d.Token() // the bracket
	}
	line := 1
	counted := 0
	for d.More() {
		start := len(data) - len(bytes.TrimLeft(data[d.InputOffset():], " \t\r\n,"))
		line += bytes.Count(data[counted:start], []byte("\n"))
		counted = start
		var value any
		if err := d.Decode(&value); err != nil {
			return nil, fmt.Errorf("line %d: invalid JSON: %w", line, err)
		}
		item, err := jsonItem(value, textProperties)
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", line, err)
		}
		samples = append(samples, Sample{item, line})
	}
	if rest := string(bytes.TrimSpace(data[d.InputOffset():])); rest != "" && rest != "]" {
		return nil, fmt.Errorf("invalid JSON after line %d: unexpected %.20q", line, rest)
	}
	return samples, nil
}

// jsonItem converts a string, or an object with the properties of a test item. It ignores other properties.
func jsonItem(value any, textProperties []string) (item domain.TestItem, err error) {
	if text, ok := value.(string); ok {
		return domain.TestItem{Text: text}, nil
	}
	object, ok := value.(map[string]any)
	if !ok {
		return item, errors.New("a sample must be an object or a string")
	}
	properties := map[string]any{}
	for name, v := range object {
		properties[strings.ToLower(name)] = v
	}
	var text any
	for _, name := range slices.Backward(textProperties) {
		if v, ok := properties[strings.ToLower(name)].(string); ok {
			text = v
		}
	}
	properties["text"] = text
	if properties["body"] == text {
		delete(properties, "body")
	}

	// Exports use names such as "author", "labels" and "state" for other data, so only the basic properties must fit.
	basic := maps.Clone(properties)
	delete(basic, "author")
	encoded, _ := json.Marshal(basic) // it was decoded from JSON
	err = json.Unmarshal(encoded, new(domain.GoldenItem))
	if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return item, errors.New(textfile.Mismatch(mismatch))
	} else if err != nil {
		return item, errors.New(message(err))
	}
	return fittingProperties(properties), nil
}

// itemProperties are the properties of a test item. Each follows those that its validity depends on.
var itemProperties = textfile.Members[domain.TestItem]()

// fittingProperties returns an item with those of the properties that are valid for it. Their names are in lowercase.
func fittingProperties(properties map[string]any) (item domain.TestItem) {
	for _, name := range itemProperties {
		value, ok := properties[strings.ToLower(name)]
		if !ok {
			continue
		}

		extended := item
		encoded, _ := json.Marshal(map[string]any{name: value}) // it was decoded from JSON
		if json.Unmarshal(encoded, &extended) == nil && ruleitem.Check(&extended) == nil {
			item = extended
		}
	}
	return item
}
