package hashlist

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

const digits = "db2a507aa754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3c"

// parseCases has lines, with H for the digits, and what each means.
var parseCases = map[string]string{
	"H":                              "pdq",
	"  PDQ\tH\r":                     "pdq",
	"pdq  H":                         "pdq",
	"sha256 H":                       "sha256",
	"sha256:H":                       "sha256",
	"pdq H 'Samples' POSITIVE_CLASS": "pdq",
	"pdq,H,Samples,POSITIVE_CLASS,a": "pdq",
	"H,100,photo.jpg":                "pdq",
	"H 12.jpg":                       "pdq",
	"H,49,wall.jpg":                  "ignored",
	"pdq,H,Samples,NEGATIVE_CLASS,":  "ignored",
	"video_md5 0123":                 "ignored",
	"# H":                            "",
	"signal_type,signal_str,collab,category,tags": "",
	"H0":                    "invalid",
	"md5 H":                 "invalid",
	"pdq":                   "invalid",
	digits[1:] + "g":        "invalid",
	strings.Repeat("0", 64): "invalid",
}

func TestParse(t *testing.T) {
	for line, want := range parseCases {
		f, err := Parse(strings.NewReader(strings.Replace(line, "H", digits, 1)+"\n"), domain.HashPDQ)
		got := strings.Repeat("ignored", f.Ignored) + strings.Repeat("invalid", f.Invalid)
		for _, h := range f.Hashes {
			got += strings.TrimSuffix(h.String(), " "+digits)
		}
		if got != want || err != nil {
			t.Errorf("%q: %q and %v, want %q", line, got, err, want)
		}
	}
}

func TestParseOtherFiles(t *testing.T) {
	if f, err := Parse(strings.NewReader(digits+"  photo.jpg"), domain.HashSHA256); len(f.Hashes) != 1 ||
		f.Hashes[0].String() != "sha256 "+digits {
		t.Errorf("sha256sum's output: %+v, %v", f, err)
	}
	if _, err := Parse(strings.NewReader("\n"+strings.Repeat("x", maxLine+1)), 0); err == nil ||
		!strings.Contains(err.Error(), "line 2") {
		t.Errorf("a long line: %v", err)
	}
	if f, _ := Parse(strings.NewReader(strings.Repeat("x\n", 500)), 0); f.Invalid != 500 || len(f.Problems) != maxProblems {
		t.Errorf("%d invalid lines with %d problems", f.Invalid, len(f.Problems))
	}
}

func FuzzParse(f *testing.F) {
	for line := range parseCases {
		f.Add([]byte(strings.Replace(line, "H", digits, 1)))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		first, err := Parse(bytes.NewReader(text), domain.HashPDQ)
		if err != nil {
			return
		}
		if (first.Check("file") != nil) != (first.Invalid > 0) {
			t.Fatalf("Check disagrees with %+v", first)
		}
		var written bytes.Buffer
		_ = Write(&written, first.Hashes)
		if second, err := Parse(&written, domain.HashSHA256); err != nil || !slices.Equal(second.Hashes, first.Hashes) {
			t.Fatalf("read %v back as %+v, %v", first.Hashes, second, err)
		}
	})
}

func FuzzDecodeChange(f *testing.F) {
	one := Hashes{{{1}}, {{2}}}
	f.Add((&Change{Unblock: domain.ID{1}, Remove: one, Add: one, Blocks: map[domain.ID]Hashes{{2}: one}}).Encode())
	f.Fuzz(func(t *testing.T, data []byte) {
		c, err := DecodeChange(data)
		if err != nil {
			return
		}
		if again, err := DecodeChange(c.Encode()); err != nil || again.Size() != c.Size() ||
			!slices.Equal(again.Add.List(), c.Add.List()) {
			t.Fatalf("%+v comes back as %+v, %v", c, again, err)
		}
	})
}
