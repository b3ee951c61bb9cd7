package hashlist

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"ticketing/domain"
)

const digits = "db2a507aa754ca9595bd692b966eacc0118a6354d4a5adcdeb181a63eb863e3c"

// parseCases has files, with @ for the digits, and what their lines mean.
var parseCases = map[string]string{
	"@":                              "pdq",
	"  PDQ\t@\r":                     "pdq",
	"pdq  @":                         "pdq",
	"sha256 @":                       "sha256",
	"sha256:@":                       "sha256",
	"@ 12.jpg":                       "pdq",
	"@ caf\xe9,\"a.jpg\n@":           "pdq pdq",
	"# @,\"":                         "",
	"@0":                             "invalid",
	"pqd @":                          "invalid",
	"@\npdq":                         "pdq invalid",
	"not a hash\n@":                  "pdq invalid",
	"cat_photo,@":                    "invalid",
	digits[1:] + "g":                 "invalid",
	digits[1:] + ",100,a.png\n@,100": "pdq invalid",
	strings.Repeat("0", 64):          "invalid",

	// Checksum tools
	"@  a.jpg":                    "sha256",
	"@ *a.jpg\r":                  "sha256",
	"@  -":                        "sha256",
	"@  12 cats.jpg":              "sha256",
	"@  caf\xe9,\"a.jpg\n@":       "sha256 pdq",
	`\@  a\\b, c.jpg`:             "sha256",
	"SHA256 (a, \"b (1).jpg) = @": "sha256",
	"SHA2-256(a.jpg)= @":          "sha256",
	"SHA256 (a.jpg) = @0":         "invalid",
	"@  NEGATIVE_CLASS":           "ignored",
	"@  # a comment":              "pdq",
	"@  100  a.jpg":               "pdq",
	"@  ,100,a.jpg":               "pdq",
	"PDQ hash\n@  a.jpg":          "pdq",

	// Qualities
	"@,100,photo.jpg":                       "pdq",
	"@,49,wall.jpg":                         "ignored",
	"@,30.0,a.png":                          "ignored",
	"@;30,5;a.png":                          "ignored",
	"@\t30\ta.png":                          "ignored",
	"@, 30, a.png":                          "ignored",
	"@,12 cats.jpg":                         "pdq",
	"sha256,@,30":                           "sha256",
	"hash=@,norm=128,quality=30,filename=a": "ignored",
	"hash=@,norm=12,quality=90,filename=a":  "pdq",

	// ThreatExchange
	"pdq @ 'My disputed ads' POSITIVE_CLASS a,b": "pdq",
	"pdq,@,7,POSITIVE_CLASS,disputed":            "pdq",
	"pdq,@,Samples,NEGATIVE_CLASS,":              "ignored",
	"pdq,@,Samples,negative_class,":              "ignored",
	"pdq,@,Samples,DISPUTED,":                    "ignored unconfirmed",
	"pdq @ 'Samples' INVESTIGATION_SEED":         "ignored unconfirmed",
	"video_md5 0123":                             "ignored",
	"video_sha256 @":                             "ignored",
	"text_tlsh T1@":                              "ignored",
	"custom,@,Samples,POSITIVE_CLASS,":           "ignored",
	"custom 0123456789abcdef":                    "ignored",
	"raw_text Well,\"no\n@\nraw_text way\"":      "pdq ignored ignored",
	"raw_text,\"One,\n@\nthree\",a,DISPUTED,\n@": "pdq ignored",

	"signal_type,signal_str,collab,category,tags\nclip,x,a,,\nraw_text,hash,a,,": "ignored ignored",
	"signal_type,signal_str,collab,category,tags\npdq,@,a,,\nsha256 @":           "pdq sha256",

	// Spreadsheets
	`"@","100","a, b.png"`: "pdq",
	`"pdq";"@"`:            "pdq",
	`"sha256 @"`:           "sha256",
	`="@",100`:             "pdq",
	"'@":                   "pdq",
	",,\n;;\n@,,":          "pdq",
	",@,100":               "pdq",
	"PDQ hash\n@":          "pdq",
	"SHA-256\n@":           "sha256",
	"sep=;\nPrüfsumme;Qualität\n@;100\n@;9":                "pdq ignored",
	"Partners, May\n\nFile;Quality;Hash\na, b;90;@\nc;9;@": "pdq ignored",
	"url,pdq,sha256\nhttps://a.example,@,@\n,,@":           "pdq sha256 sha256",
	"id|Hash|Type\n1|@|SHA256\n2|@|photo\n3||":             "sha256 invalid invalid",
	"hash,id\n@,1\nhash,id\n@,2":                           "pdq pdq",
	"none,100\n@,100":                                      "pdq invalid",
	"a,b\nc,d":                                             "invalid invalid",
	"@,\"open\n@":                                          "pdq invalid",
}

func TestParse(t *testing.T) {
	for text, want := range parseCases {
		f, err := Parse(strings.NewReader(strings.ReplaceAll(text, "@", digits)+"\n"), Options{})
		got := ""
		for _, h := range f.Hashes {
			got += strings.TrimSuffix(h.String(), digits)
		}
		got += strings.Repeat("ignored ", f.Ignored) + strings.Repeat("unconfirmed ", f.Unconfirmed) +
			strings.Repeat("invalid ", f.Invalid)
		if strings.TrimSpace(got) != want || err != nil {
			t.Errorf("%q: %q and %v, want %q", text, got, err, want)
		}
	}
}

func TestParseOtherFiles(t *testing.T) {
	parse := func(text string, o Options) File {
		f, err := Parse(strings.NewReader(text), o)
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	if f := parse(digits+" photo.jpg", Options{Bare: new(domain.HashSHA256)}); len(f.Hashes) != 1 ||
		f.Hashes[0].String() != "sha256 "+digits {
		t.Errorf("the type sha256: %+v", f)
	}
	if f := parse(digits+"  photo.jpg", Options{Bare: new(domain.HashPDQ)}); len(f.Hashes) != 1 ||
		f.Hashes[0].String() != "pdq "+digits {
		t.Errorf("the type pdq: %+v", f)
	}
	if f := parse("pdq "+digits+" DISPUTED", Options{Unconfirmed: true}); len(f.Hashes) != 1 {
		t.Errorf("an unconfirmed hash on request: %+v", f)
	}
	frames := strings.Repeat(digits+",100,0.0;", 20_000)
	if f := parse("vpdq "+frames+"\nvpdq,\""+frames+"\"\n"+digits, Options{}); len(f.Hashes) != 1 || f.Ignored != 2 {
		t.Errorf("long videos: %+v", f)
	}
	if f := parse(strings.Repeat("x\n", 500), Options{}); f.Invalid != 500 || len(f.Problems) != maxProblems {
		t.Errorf("%d invalid lines with %d problems", f.Invalid, len(f.Problems))
	}
}

func FuzzParse(f *testing.F) {
	for line := range parseCases {
		f.Add([]byte(strings.ReplaceAll(line, "@", digits)))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		first, err := Parse(bytes.NewReader(text), Options{})
		if err != nil {
			return
		}
		if (first.Check("file") != nil) != (first.Invalid > 0) {
			t.Fatalf("Check disagrees with %+v", first)
		}
		var written bytes.Buffer
		_ = Write(&written, first.Hashes)
		second, err := Parse(&written, Options{Bare: new(domain.HashSHA256)})
		if err != nil || !slices.Equal(second.Hashes, first.Hashes) {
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
