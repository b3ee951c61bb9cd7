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
}

// corpus is all data for training and evaluation.
type corpus struct {
	videos   [][]comment // the YouTube Spam Collection, one slice per file
	ordinary []comment   // for training
	heldOut  []comment   // ordinary comments that are never used for training
}

var (
	//go:embed spam.txt
	writtenSpam string
	//go:embed legitimate.txt
	writtenLegitimate string
)

// written returns the model-written examples.
func written() (all []comment) {
	for i, file := range []string{writtenSpam, writtenLegitimate} {
		for line := range strings.Lines(file) {
			if !strings.HasPrefix(line, "#") {
				all = append(all, comment{"written", strings.TrimSpace(line), i == 0})
			}
		}
	}
	return append(all, politeRequests()...)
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
				video = append(video, comment{strings.TrimSuffix(filepath.Base(path), ".csv"), text, row[1] == "1"})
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
var ordinarySources = []string{"reddit", "wikipedia", "wikipedia-context", "news-without", "reviews", "foreign"}

// readOrdinary reads the toxicity corpus, none of which is labeled as spam. A quarter of folds 0 to 8 is for training,
// including toxic comments, so that the model does not mistake abuse for spam. Fold 9 is held out.
func (c *corpus) readOrdinary(path string) error {
	rows, err := readCSV(path, "fold", "source", "toxicity", "text")
	for _, row := range rows {
		one := comment{source: row[1], text: row[3]}
		switch {
		case row[0] != "9" && domain.Hash64([]byte(one.text))%4 == 0:
			c.ordinary = append(c.ordinary, one)
		case row[0] == "9" && row[2] == "0" && slices.Contains(ordinarySources, one.source):
			c.heldOut = append(c.heldOut, one)
		}
	}
	return err
}

// withLink adds a link or an address to a text. In the YouTube comments nearly every link is spam, but on a forum a
// sentence with a link is normal, and the rule scores links separately.
func withLink(text string, n int) string {
	forms := []string{"https://www.%s.com/%s", "http://%s.com/%s/2041", "www.%s.com", "https://%s.org/%s?id=17",
		"%s.net", "https://docs.%s.io/%s.html", "http://www.%s.com", "%s@%s.org", "https://www.youtube.com/watch?v=%s"}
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
