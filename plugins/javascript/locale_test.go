package javascript_test

import (
	"strings"
	"testing"

	"ticketing/domain"
)

func TestLocalesAndTimeZonesAreRefused(t *testing.T) {
	const script = `export default item => ({ action: "flag", detail: "" + eval(item.text) })`
	r := start(t, domain.ScriptProject{Script: script})
	for _, call := range []string{
		`new Date().toLocaleString("en-US", {timeZone: "America/New_York"})`,
		`new Date().toLocaleDateString("de")`,
		`new Date().toLocaleTimeString(undefined, {hour12: false})`,
		`1234.5.toLocaleString("de")`,
		`1234n.toLocaleString("de")`,
		`[new Date()].toLocaleString("de")`,
		`new Uint16Array([1234]).toLocaleString("de")`,
		`"I".toLocaleLowerCase("tr")`,
		`"i".toLocaleUpperCase(["tr"])`,
		`"a".localeCompare("ä", "sv")`,
		`"a".localeCompare("A", undefined, {sensitivity: "base"})`,
	} {
		if o := r.run(call); o.Failure == "" || !strings.Contains(r.log(), "locales and options are not supported") {
			t.Errorf("%s: %+v, log %q", call, o, r.log())
		}
	}
	for call, want := range map[string]string{
		`new Date().toLocaleString()`:      "01/02/2026, 03:04:05 AM",
		`[12, 3n].toLocaleString()`:        "12,3",
		`"Ä".toLocaleLowerCase(undefined)`: "ä",
		`"a".localeCompare("b") < 0`:       "true",
		`Object.keys(BigInt.prototype)`:    "",
	} {
		if o := r.run(call); o.Failure != "" || o.Detail != want {
			t.Errorf("%s: %+v, log %q", call, o, r.log())
		}
	}
}

func TestCaseConversionAcceptsOrdinaryLocales(t *testing.T) {
	r := start(t, domain.ScriptProject{Script: `export default item => {
		const locales = JSON.parse(item.text)
		return { detail: "Iß".toLocaleLowerCase(locales) + "iß".toLocaleUpperCase(locales) }
	}`})
	for locales, accepted := range map[string]bool{
		`"en-US"`: true, `"DE"`: true, `["fr", "tr"]`: true, `[]`: true,
		`"tr"`: false, `"AZ-Latn"`: false, `["lt", "en"]`: false, `"el"`: false, `"en_US"`: false, `null`: false,
	} {
		o := r.run(locales)
		if accepted && o.Detail != "ißISS" {
			t.Errorf("%s: %+v, log %q", locales, o, r.log())
		}
		if !accepted && (o.Failure == "" || !strings.Contains(r.log(), "locales and options are not supported")) {
			t.Errorf("%s is not refused: %+v, log %q", locales, o, r.log())
		}
	}
}
