package raid

import (
	"encoding/binary"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/examples/data"
	"ticketing/internal/importer/youtube"
	"ticketing/test/testutil/hosttest"
	"ticketing/test/testutil/racerun"
)

// stream feeds a detector the way the moderation and tickets services do.
type stream struct {
	*Detector
	at      time.Time
	n       uint64
	space   string
	market  bool
	opening Source                        // of the thread
	joined  map[domain.ID]domain.RaidCopy // held subject → the raid's first copy
}

func newStream() *stream {
	site := &domain.Site{TrustedDomains: []string{"docs.rs", ".edu"}}
	own := []string{"", "forum.elbe.example:8443", "https://game.example/a"}
	s := &stream{at: time.UnixMilli(1_700_000_000_000), joined: map[domain.ID]domain.RaidCopy{}}
	s.Detector = NewDetector(Config{Site: func() *domain.Site { return site },
		Addresses: func(string) []string { return own }})
	s.UseSources(func(_, _ domain.ID) (Source, bool) { return s.opening, true })
	return s
}

// post returns the match of a text by a numbered author, or by a new one for 0.
func (s *stream) post(author uint64, text string) Match {
	s.n++
	c := s.Fingerprint(s.WithoutExpectedText(&domain.Item{Text: text, Space: s.space, Post: domain.ID{1}}, s.market))
	if c == nil {
		return Match{}
	}
	if author == 0 {
		author = 1<<32 + s.n
	}
	id := domain.NewID(0, s.at, s.n)
	c.Copy = domain.RaidCopy{Subject: id, Rev: 1, Author: domain.NewID(0, time.Time{}, author), Decision: id}
	m := s.Observe(*c, s.at)
	committed := s.Add(c)
	for _, one := range committed.Copies {
		if _, ok := s.joined[one.Copy.Subject]; !ok && committed.Holds() {
			s.joined[one.Copy.Subject] = committed.First
		}
	}
	return m
}

func (s *stream) raids() int {
	firsts := map[domain.RaidCopy]bool{}
	for _, first := range s.joined {
		firsts[first] = true
	}
	return len(firsts)
}

func comments(tb testing.TB, spam bool) (texts []string) {
	tb.Helper()
	names, _ := fs.Glob(data.Files, "*.csv")
	for _, name := range names {
		f, err := data.Files.Open(name)
		if err != nil {
			tb.Fatal(err)
		}
		rows, _, err := youtube.Read(f)
		if err != nil {
			tb.Fatal(err)
		}
		for _, r := range rows {
			if r.Spam == spam {
				texts = append(texts, r.Text)
			}
		}
	}
	return texts
}

// vary replaces n random words with random letters of the text.
func vary(r *rand.Rand, words []string, separator string, n int) string {
	letters := []rune(strings.Join(words, ""))
	words = slices.Clone(words)
	for range n {
		i := r.IntN(len(words))
		word := make([]rune, max(2, len([]rune(words[i]))))
		for k := range word {
			word[k] = letters[r.IntN(len(letters))]
		}
		words[i] = string(word)
	}
	return strings.Join(words, separator)
}

const english = "Everyone should move to our much better forum before this one closes"

func TestRaidInAnyScript(t *testing.T) {
	for name, tc := range map[string]struct{ words, separator string }{
		"English":  {english, " "},
		"Russian":  {"Переходите сегодня на наш замечательный форум", " "},
		"Arabic":   {"انضموا جميعا إلى منتدانا الجديد قبل أن يغلق هذا الموقع", " "},
		"Hindi":    {"यह मंच बंद होने से पहले सभी लोग हमारे नए मंच पर आ जाइए", " "},
		"Korean":   {"이곳이 문을 닫기 전에 모두 우리의 새로운 게시판으로 오세요", " "},
		"Chinese":  {"快来 加入 我们 的 赌场 每天 都有 免费 奖金 等你 来拿", ""},
		"Japanese": {"この 掲示板 が 閉鎖 される 前に 皆さん 新しい サイト へ 移動 して ください", ""},
		"Thai":     {"ทุกคน ควร ย้าย ไป ที่ เว็บบอร์ด ใหม่ ของ เรา ก่อน ที่นี่ จะ ปิด ตัว ลง", ""},
	} {
		for seed := range uint64(20) {
			s, r := newStream(), rand.New(rand.NewPCG(seed, 1))
			for range 30 {
				s.post(0, vary(r, strings.Fields(tc.words), tc.separator, 1))
			}
			if len(s.joined) != 30 || s.raids() != 1 {
				t.Errorf("%s, seed %d: %d of 30 copies in %d raids", name, seed, len(s.joined), s.raids())
			}
		}
	}
}

// TestSampleComments measures the figures in docs/internals/methods.md. Every comment comes from a different newcomer,
// and all are posted at once.
func TestSampleComments(t *testing.T) {
	racerun.SkipIfShort(t)
	legitimate, s := comments(t, false), newStream()
	for _, text := range legitimate {
		s.post(0, text)
	}
	for id := range s.joined {
		t.Logf("%q", legitimate[binary.BigEndian.Uint64(id[8:])-1])
	}
	t.Logf("%d of %d legitimate comments held, in %d raids", len(s.joined), len(legitimate), s.raids())
	if len(s.joined) > 0 {
		t.Error("want none")
	}
	spam := slices.DeleteFunc(comments(t, true), func(text string) bool {
		return len(text) < 50 || len(strings.Fields(text)) < 6 || strings.Contains(text, ".")
	})
	for changed, limit := range []float64{0.2, 1, 4} {
		r, public := rand.New(rand.NewPCG(7, 7)), 0
		for _, text := range spam {
			s := newStream()
			for range 30 {
				s.post(0, vary(r, strings.Fields(text), " ", changed))
			}
			public += 30 - len(s.joined)
		}
		mean := float64(public) / float64(len(spam))
		t.Logf("%d raids with %d words changed: %.2f of 30 copies stay public", len(spam), changed, mean)
		if mean > limit {
			t.Errorf("want at most %v", limit)
		}
	}
}

func TestNoRaid(t *testing.T) {
	for name, post := range map[string]func(s *stream, i int){
		"short greeting":     func(s *stream, _ int) { s.post(0, "Hello everyone, nice to meet you!!!!!!!!!!") },
		"Chinese greeting":   func(s *stream, _ int) { s.post(0, "大家好，我是新来的，请多多关照！") },
		"three authors":      func(s *stream, i int) { s.post(uint64(1+i%3), english+" https://spam.example") },
		"different spaces":   func(s *stream, i int) { s.space = fmt.Sprint(i / 3); s.post(0, english+" spam.com") },
		"outside the window": func(s *stream, _ int) { s.at = s.at.Add(11 * time.Minute); s.post(0, english) },
		"different videos": func(s *stream, i int) {
			s.post(0, fmt.Sprintf("https://www.youtube.com/watch?feature=shared&v=video%d", i))
		},
	} {
		s := newStream()
		for i := range 30 {
			post(s, i)
		}
		if len(s.joined) > 0 {
			t.Errorf("%s: %d copies in a raid", name, len(s.joined))
		}
	}
}

func TestCounts(t *testing.T) {
	s := newStream()
	for i := range domain.RaidDomainAuthors {
		m := s.post(0, fmt.Sprintf("see https://x%d.spam.example/%d", i, i))
		if last := i == domain.RaidDomainAuthors-1; m.DomainAuthors != i || m.Raid != last ||
			last && (m.Domain != "spam.example" || m.Holds()) {
			t.Errorf("link %d: %+v", i, m)
		}
	}
	for i := range 100 {
		m := s.post(0, english)
		if m.SimilarAuthors != min(i, maxMatches) || m.Raid != (i+1 >= domain.RaidTextAuthors) || m.Approved {
			t.Fatalf("copy %d: %+v", i, m)
		}
	}
	if s.raids() != 1 {
		t.Errorf("%d raids", s.raids())
	}
}

// A candidate that another node has held needs a ticket, even if this node has not seen the other copies yet.
func TestHeldCandidateIsAlwaysARaid(t *testing.T) {
	for _, text := range []string{english, "see spam.com"} {
		s := newStream()
		var first domain.RaidCopy
		for i := range uint64(2) {
			c := s.Fingerprint(&domain.Item{Text: text})
			id := domain.NewID(0, s.at, i)
			c.Copy, c.Held = domain.RaidCopy{Subject: id, Author: id, Decision: id}, true
			if i == 0 {
				first = c.Copy
			}
			if m := s.Add(c); len(m.Copies) != int(i)+1 || m.First != first {
				t.Errorf("%q, copy %d: %+v", text, i, m)
			}
		}
	}
}

func TestLinkedDomains(t *testing.T) {
	s := newStream()
	for text, want := range map[string]string{
		"Go to HTTPS://A.b.Spam.Example/x?y=1, or www.spam.example.": "spam.example",
		"(cheap.com), pills.co.uk/buy and http://203.0.113.9:81":     "cheap.com pills.co.uk 203.0.113.9",
		"请访问https://spam.example获取奖金，或者win.xyz了解":                    "spam.example win.xyz",
		"https://youtube.com@spam.example/ https://казино.рф":        "spam.example xn--80aodfsg.xn--p1ai",
		"https://a.github.io https://b.github.io":                    "a.github.io b.github.io",

		"Edit setup.py and main.rs.Then run 1.5/2 of it... e.g. now": "",
		"https://de.wikipedia.org/wiki/Elbe https://youtu.be/abc":    "",
		"Mail kim@campus.example.org or a.b+c@uni.example.com.":      "",
		"ASP.NET and Socket.IO call logger.info(x)":                  "",
		"https://www.elbe.example/rules http://127.0.0.1:8080/posts": "",
		"https://cdn.game.example https://docs.rs/a https://mit.edu": "",
	} {
		var got []string
		if c := s.Fingerprint(&domain.Item{Text: text}); c != nil {
			got = c.Domains
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func TestMemoryIsBounded(t *testing.T) {
	racerun.SkipIfShort(t)
	s := newStream()
	s.index.first = 1<<32 - 100 // sequence numbers wrap around
	for i := range maxEntries + 500 {
		s.post(0, fmt.Sprintf("see www.site%d.example", i))
	}
	if x := &s.index; len(x.entries) != maxEntries || len(x.known) != maxEntries {
		t.Errorf("%d entries, %d revisions", len(x.entries), len(x.known))
	}
	s.at = s.at.Add(domain.RaidWindow + time.Second)
	if s.post(0, english); len(s.index.entries) != 1 || len(s.index.known) != 1 || len(s.joined) > 0 {
		t.Errorf("%d entries after the window", len(s.index.entries))
	}
	for range domain.RaidTextAuthors - 1 {
		s.post(0, english)
	}
	if len(s.joined) != domain.RaidTextAuthors {
		t.Errorf("%d copies in a raid after the evictions", len(s.joined))
	}
}

func FuzzFingerprint(f *testing.F) {
	for _, seed := range []string{english, "a.b.com/x.y..//.é.рф@", "请访问https://spam.example获取", "\xff.com/\xff"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		before, l, after := cutLink(text)
		if !strings.HasPrefix(text, before) || !strings.HasSuffix(text, l.text+after) ||
			l.text == "" && before != text {
			t.Fatalf("%q, %q, %q", before, l.text, after)
		}
		c := newStream().Fingerprint(&domain.Item{Text: text})
		if c != nil && (len(c.Roles) != len(c.Sketch)/2 || len(c.Domains) > maxDomains ||
			len(appendKeys(nil, c)) > maxKeys || compare(c, withoutRoles(c)) != compare(withoutRoles(c), c)) {
			t.Fatalf("%+v", c)
		}
	})
}

// BenchmarkNewcomerComment measures the detector's work for one comment, with a full index.
func BenchmarkNewcomerComment(b *testing.B) {
	words := strings.Fields(strings.Join(comments(b, false), " "))
	r, texts := rand.New(rand.NewPCG(1, 1)), make([]string, 4*maxEntries)
	for i := range texts {
		for range 20 {
			texts[i] += words[r.IntN(len(words))] + " "
		}
	}
	s := newStream()
	for _, text := range texts[:maxEntries] {
		s.post(0, text)
	}
	b.ReportAllocs()
	before := hosttest.CPU()
	for b.Loop() {
		s.post(0, texts[s.n%uint64(len(texts))])
	}
	b.ReportMetric(float64(hosttest.CPU()-before)/float64(b.N), "cpu-ns/op")
}
