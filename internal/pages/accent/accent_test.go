package accent

import (
	"math"
	"os"
	"regexp"
	"testing"
)

func color(t *testing.T, text string) Color {
	t.Helper()
	c, ok := Parse(text)
	if !ok {
		t.Fatalf("%q is not a color", text)
	}
	return c
}

func TestContrast(t *testing.T) {
	for text, want := range map[string]float64{"#000": 21, "#fff": 1, "#767676": 4.54, "#f00": 4, "#00F": 8.59} {
		if got := Contrast(color(t, text), color(t, "#fff")); math.Abs(got-want) > 0.01 {
			t.Errorf("%s on white: %.2f, want %.2f", text, got, want)
		}
	}
}

func TestParseRejects(t *testing.T) {
	for _, text := range []string{"", "#", "0f766e", "#0f766", "#0f766e80", "#ggg", "red", "#fff;}", "#é1"} {
		if c, ok := Parse(text); ok {
			t.Errorf("%q is read as %s", text, c)
		}
	}
}

// surfaces returns the page, card and hover backgrounds of the stylesheet, for the light and the dark scheme.
func surfaces(t *testing.T) (light, dark []Color) {
	css, err := os.ReadFile("../../../gateway/web/static/components.css")
	found := regexp.MustCompile(`--(?:page|card|hover): (#\w+)`).FindAllSubmatch(css, -1)
	if err != nil || len(found) != 6 {
		t.Fatalf("%d surfaces: %v", len(found), err)
	}
	for i := range 3 {
		light, dark = append(light, color(t, string(found[i][1]))), append(dark, color(t, string(found[i+3][1])))
	}
	return light, dark
}

func TestEveryAccentIsReadable(t *testing.T) {
	light, dark := surfaces(t)
	for i := range 16 * 16 * 16 {
		accent := Color{uint8(i >> 8 * 17), uint8(i >> 4 & 15 * 17), uint8(i & 15 * 17)}
		p := accent.Palette()
		check := func(text Color, backgrounds ...Color) {
			for _, background := range backgrounds {
				if ratio := Contrast(text, background); ratio < MinContrast {
					t.Fatalf("accent %s: %s on %s has %.2f", accent, text, background, ratio)
				}
			}
		}
		check(Color{255, 255, 255}, p.Fill)
		check(p.LightText, append(light, light[1].Mix(p.LightText, 8))...) // with --accent-wash
		check(p.DarkText, append(dark, dark[1].Mix(p.DarkText, 8))...)
	}
}

func TestReadableAccentIsKept(t *testing.T) {
	blue, yellow := color(t, "#1f63c6"), color(t, "#ffd400")
	if p := blue.Palette(); p.Fill != blue || p.LightText != blue || yellow.Palette().DarkText != yellow {
		t.Errorf("%v, %v", p, yellow.Palette())
	}
}

func FuzzParse(f *testing.F) {
	f.Add("#0F766e")
	f.Add("#abc")
	f.Fuzz(func(t *testing.T, text string) {
		if c, ok := Parse(text); ok && color(t, c.String()) != c {
			t.Errorf("%q does not round-trip", text)
		}
	})
}
