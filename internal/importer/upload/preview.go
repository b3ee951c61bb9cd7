package upload

import (
	"cmp"
	"strings"
	"time"

	"ticketing/domain"
	"ticketing/internal/text/hypertext"
)

const (
	maxSamples     = 5
	maxSampleRunes = 200
)

// Sample is a comment as the import reads it, with its texts shortened.
type Sample struct {
	Line   int       `json:"line"`
	Status string    `json:"status"`
	Date   time.Time `json:"date,omitzero"`
	Author string    `json:"author"`
	Thread string    `json:"thread"`
	Reply  bool      `json:"reply,omitempty"`
	Text   string    `json:"text"`
}

// describe adds an accepted comment to the counts by status and, in a dry run, to the samples. Those are the first
// comments, and the first of each further status.
func (st *staging) describe(r sourced) {
	s := &st.im.summary
	status := cmp.Or(r.Status, "unmoderated")
	switch {
	case strings.TrimSpace(r.Text) == "" && status != "deleted":
		s.Placeholders++
		status = "deleted"
	case status == "pending":
		status = "held"
	}
	if s.Statuses == nil {
		s.Statuses = map[string]int{}
	}
	s.Statuses[status]++
	if !st.options.DryRun || (len(s.Samples) >= maxSamples && s.Statuses[status] > 1) {
		return
	}
	author := st.row("user", r.Author)
	post := st.row("post", r.Post)
	sample := Sample{
		Line:   r.line,
		Status: status,
		Date:   r.CreatedAt,
		Reply:  r.Parent != "" || !r.ParentID.IsZero(),
		Author: excerpt(author.Name, author.Format),
		Thread: excerpt(cmp.Or(post.Title, post.Link), post.Format),
	}
	if status != "deleted" {
		sample.Text = excerpt(r.Text, r.Format)
	}
	s.Samples = append(s.Samples, sample)
}

// row returns a spooled row, or an empty one. A read error recurs when the row is sent, and is reported then.
func (st *staging) row(typ, key string) (r sourced) {
	if one, ok := st.spool.find(typ, key); ok {
		r, _ = st.spool.read(one)
	}
	return r
}

func excerpt(text, format string) string {
	if format == "html" {
		text = hypertext.Text(text)
	}
	runes := []rune(strings.Join(strings.Fields(domain.ImportedText(text)), " "))
	if len(runes) > maxSampleRunes {
		runes = append(runes[:maxSampleRunes], '…')
	}
	return string(runes)
}
