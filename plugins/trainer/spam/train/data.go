package main

import (
	"compress/gzip"
	_ "embed"
	"encoding/csv"
	"fmt"
	"html"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"ticketing/domain"
)

// A comment is a labeled text, and the video or corpus that it comes from.
type comment struct {
	source, text string
	spam         bool
	group        string // the kind of text, where the corpus has one
}

// corpus is all data for training and evaluation.
type corpus struct {
	videos     [][]comment // the YouTube Spam Collection, one slice per file
	ordinary   []comment   // real comments for training, of which few are spam
	forum      []comment   // real forum comments for training, many with links
	written    []comment   // model-written spam and look-alikes, for training
	mustPass   []comment   // legitimate messages that the rule's tests require to pass
	validation []comment   // spam and legitimate comments that are never used for training
	heldOut    []comment   // ordinary comments that are never used for training
}

var (
	//go:embed spam.txt
	writtenSpam string
	//go:embed legitimate.txt
	writtenLegitimate string
)

// writtenForRule returns the model-written examples that only this rule is trained on.
func writtenForRule() []comment {
	return slices.Concat(linesOf(writtenSpam, comment{source: "written", spam: true}),
		linesOf(writtenLegitimate, comment{source: "written"}), politeRequests())
}

// linesOf returns a copy of like for each line that is neither blank nor a comment.
func linesOf(file string, like comment) (all []comment) {
	for line := range strings.Lines(file) {
		if like.text = strings.TrimSpace(line); like.text != "" && !strings.HasPrefix(line, "#") {
			all = append(all, like)
		}
	}
	return all
}

// readCSV returns the named columns of a file with a header row. The file may be compressed.
func readCSV(path string, columns ...string) ([][]string, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	var in io.Reader = f
	if filepath.Ext(path) == ".gz" {
		if in, err = gzip.NewReader(f); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	rows, err := csv.NewReader(in).ReadAll()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	out := make([][]string, max(len(rows)-1, 0))
	for _, name := range columns {
		if len(rows) == 0 || !slices.Contains(rows[0], name) {
			return nil, fmt.Errorf("%s: the column %s is missing", path, name)
		}
		column := slices.Index(rows[0], name)
		for i, row := range rows[1:] {
			out[i] = append(out[i], row[column])
		}
	}
	return out, nil
}

var htmlTag = regexp.MustCompile(`<[^>]*>`)

// readVideos reads the YouTube comments as plain text, without near-duplicates.
func readVideos(dir string) (videos [][]comment, err error) {
	paths, _ := filepath.Glob(filepath.Join(dir, "Youtube*.csv")) // the pattern is valid
	if len(paths) < 2 {
		return nil, fmt.Errorf("%s: at least two Youtube*.csv files are required", dir)
	}
	var seen duplicates
	for _, path := range paths {
		rows, err := readCSV(path, "CONTENT", "CLASS")
		if err != nil {
			return nil, err
		}
		var video []comment
		for _, row := range rows {
			text := html.UnescapeString(htmlTag.ReplaceAllString(strings.ReplaceAll(row[0], "<br />", "\n"), ""))
			if text = strings.TrimSpace(strings.ReplaceAll(text, "\ufeff", "")); seen.add(text) {
				video = append(video, comment{
					source: strings.TrimSuffix(filepath.Base(path), ".csv"),
					text:   text,
					spam:   row[1] == "1",
				})
			}
		}
		videos = append(videos, video)
	}
	return videos, nil
}

// duplicates holds the word sets of the texts so far.
type duplicates []map[string]bool

// add reports whether a text is new: it shares less than 70% of the combined words with every earlier text.
func (d *duplicates) add(text string) bool {
	words := map[string]bool{}
	for _, w := range strings.FieldsFunc(strings.ToLower(text), func(r rune) bool { return !unicode.IsLetter(r) }) {
		words[w] = true
	}
	for _, other := range *d {
		if min(len(words), len(other))*10 < max(len(words), len(other))*7 {
			continue
		}
		shared := 0
		for w := range words {
			if other[w] {
				shared++
			}
		}
		if shared*10 >= (len(words)+len(other)-shared)*7 {
			return false
		}
	}
	*d = append(*d, words)
	return true
}

// ordinarySources are the corpora whose non-toxic comments count as ordinary in the evaluation.
var ordinarySources = []string{"reddit", "wikipedia", "wikipedia-context", "news-without", "reviews", "irc",
	"stack-overflow", "germeval", "told-br", "cold", "beep", "taiga", "mlma-fr", "mlma-ar"}

// read reads the output of plugins/trainer/corpus. Ordinary training text includes toxic comments, so that the model
// does not mistake abuse for spam. A quarter of the large sources is enough. The test rows are left to the model card.
func (c *corpus) read(path string) error {
	rows, err := readCSV(path, "use", "source", "toxicity", "spam", "text", "group")
	for _, row := range rows {
		use := row[0]
		one := comment{source: row[1], text: row[4], spam: row[3] == "1" || row[3] == "1.0", group: row[5]}
		harmless := row[2] == "" || strings.Trim(row[2], "0.") == ""
		hash := domain.Hash64([]byte(one.text))
		switch {
		case use == "test" || one.source == "youtube":
		case use == "validation" && harmless && slices.Contains(ordinarySources, one.source):
			c.heldOut = append(c.heldOut, one)
		case use == "validation" && slices.Contains(spamSources, one.source):
			c.validation = append(c.validation, one)
		case use != "train" || (one.source == "judol" && hash%3 != 0): // one kind of spam must not dominate
		case one.source == "written-spam":
			c.written = append(c.written, one)
		case one.group == "comment":
			c.forum = append(c.forum, one)
		case hash%4 == 0 || slices.Contains([]string{"written-abuse", "irc", "taiga", "stack-overflow"}, one.source):
			c.ordinary = append(c.ordinary, one)
		}
	}
	return err
}

// spamSources are the corpora whose validation rows have both classes.
var spamSources = []string{"written-spam", "judol", "discord-nft", "club-doorman"}

// withLink adds a link or an address to a text. In the YouTube comments nearly every link is spam, but on a forum a
// sentence with a link is normal, and the rule scores links separately.
func withLink(text string, n int) string {
	forms := []string{"https://www.%s.com/%s", "http://%s.com/%s/2041", "www.%s.com", "https://%s.org/%s?id=17",
		"%s.net", "https://docs.%s.io/%s.html", "http://www.%s.com", "%s@%s.org", "https://www.youtube.com/watch?v=%s",
		"https://%s.example/%s", "https://%s.example/1", "www.%s.example"}
	words := append(strings.Fields(strings.ToLower(text)), "example")
	link := forms[n%len(forms)]
	for i := 0; strings.Contains(link, "%s"); i++ {
		link = strings.Replace(link, "%s", words[(n+i)%len(words)], 1)
	}
	return text + " " + link
}

// politeRequests returns harmless requests, generated from templates. In the YouTube comments, nearly every "please"
// and "look at my" is spam.
func politeRequests() (all []comment) {
	for _, request := range []string{"Please look at my %s.", "Please have a look at my %s when you can.",
		"Could you check my %s, please?", "Please read my %s and follow the instructions.", "Take a look at my %s.",
		"Can you check my %s? Something is wrong with it."} {
		for _, object := range []string{"comment", "reply above", "question", "edit", "answer", "notes", "ticket",
			"last message", "patch", "draft", "report", "booking", "invoice", "suggestion below"} {
			all = append(all, comment{source: "written", text: fmt.Sprintf(request, object)})
		}
	}
	return all
}
