package host

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func nested(open, end string, n int) string {
	return strings.Repeat(open, n) + "{}" + strings.Repeat(end, n)
}

func repeated(value string, n int) string { return "[" + strings.Repeat(value+",", n-1) + value + "]" }

func TestSchemaSize(t *testing.T) {
	wide := `{"allOf":` + repeated("{}", 5_000) + `}`
	for schema, want := range map[string]string{
		nested(`{"not":`, `}`, 31):                                             "",
		nested(`{"not":`, `}`, 32):                                             "32 levels",
		nested(`{"allOf":[`, `]}`, 3_000):                                      "32 levels",
		`{"default":` + nested("[", "]", 40) + `}`:                             "32 levels",
		`{"allOf":` + repeated("{}", 80_000) + `}`:                             "10000 subschemas",
		`{"allOf":` + repeated("true", 40_000) + `}`:                           "10000 subschemas",
		`{"allOf":` + repeated("0", 100_000) + `}`:                             "20000 values",
		`{"properties":{"` + strings.Repeat("x", 100_000) + `":` + wide + `}}`: "too long",
		`{"x":{},"allOf":` + repeated(`{"$ref":"#/x"}`, 900) + `}`:             "",
		`{"x":{},"allOf":` + repeated(`{"$ref":"#/x"}`, 4_000) + `}`:           "too many references",
	} {
		err := ValidateSchema(&domain.Manifest{Config: []byte(schema)})
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%.40s: got %v, want %q", schema, err, want)
		}
	}
}

func TestLargeValidationsCollectNoErrors(t *testing.T) {
	m := &domain.Manifest{Config: []byte(`{"properties":{"on":{"type":"boolean"},"list":{"items":{"allOf":` +
		repeated(`{"type":"string"}`, 200) + `}}}}`)}
	for config, want := range map[string]string{
		`{"list":` + repeated(`"a"`, 2_000) + `}`:        "",
		`{"on":1,"list":` + repeated(`"a"`, 2_000) + `}`: "invalid at /on",
		`{"list":` + repeated(`1`, 2_000) + `}`:          "too large to locate",
	} {
		err := ValidateConfig(m, []byte(config))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%.40s: got %v, want %q", config, err, want)
		}
	}
}
