package importer

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"ticketing/api"
	"ticketing/internal/textfile"
)

// forumKeys is the prefix of the import keys of topics and replies.
const forumKeys = "forum-csv"

// forumTable reads the rows of [ForumCSV].
type forumTable struct {
	*table
	topics  map[string]*forumTopic // by key
	byTitle map[string]*forumTopic // the one that the latest row with a title belongs to
	byID    map[string]*forumTopic // by the IDs of its rows; only for files that do not name threads
}

type forumTopic struct {
	filing
	key, id   string // id is that of its first row
	createdAt time.Time
}

// ForumCSV reads a file in which the first row of each thread is a topic, and the later rows are its replies.
func ForumCSV(r io.Reader, to Target) error {
	x := &forumTable{
		table:   &table{to: to, people: newPeople(to, "csv"), forum: true},
		topics:  map[string]*forumTopic{},
		byTitle: map[string]*forumTopic{},
		byID:    map[string]*forumTopic{},
	}
	return x.read(r, x.post)
}

// post emits a topic or a reply, after its author.
func (x *forumTable) post(r textfile.Row) error {
	status, statusErr := rowStatus(x.statuses, r)
	id, idErr := x.idOf(r)
	parent, parentErr := name(r.Value(x.parent))
	createdAt, timeErr := x.timeOf(r)
	topic, topicErr := x.topicOf(r, parent)
	if topicErr != nil {
		x.fault(r, topicErr)
		return nil
	}

	// A topic is remembered even if its row is left out, or else its first reply would take its place.
	opens := x.topics[topic.key] == nil
	if opens {
		topic.id = strings.Clone(id)
		topic.createdAt = createdAt
	}
	x.remember(r, id, topic)
	if why := x.excluded(r, status); why != "" {
		x.to.Skip(why)
		return nil
	}
	if err := cmp.Or(statusErr, idErr, parentErr, timeErr); err != nil {
		x.fault(r, err)
		return nil
	}

	author, err := x.people.key(r.Line(), person{email: r.Value(x.email), name: r.Value(x.name)})
	if err != nil {
		return err
	}
	row := api.Row{Author: author, Status: status, CreatedAt: createdAt}
	if opens {
		return x.to.Row(r.Line(), x.asTopic(r, row, topic))
	}

	x.checkReply(r, createdAt, topic)
	row.Type = "comment"
	row.Key = key(topic.key, id)
	row.Post = topic.key
	row.Text, row.Format = x.textOf(r)
	if parent != "" && parent != "0" && parent != topic.id {
		row.Parent = key(topic.key, parent)
	}
	return x.to.Row(r.Line(), row)
}

// topicOf returns the topic that a row belongs to, which may be a new one.
func (x *forumTable) topicOf(r textfile.Row, parent string) (*forumTopic, error) {
	title := strings.TrimSpace(r.Value(x.title))
	filed := x.filingOf(r)
	topicKey := key(forumKeys, "title", strings.ToLower(filed.category), title)

	switch thread := x.threadOf(r); {
	case thread != "":
		topicKey = key(forumKeys, "thread", thread)
	case x.byID[parent] != nil && parent != "0":
		return x.byID[parent], nil
	case title == "":
		return nil, errors.New("the row has no thread or title, and no parent in an earlier row")
	case filed.category == "" && x.byTitle[title] != nil:
		return x.byTitle[title], nil
	}
	return cmp.Or(x.topics[topicKey], &forumTopic{filing: filed, key: topicKey}), nil
}

func (x *forumTable) threadOf(r textfile.Row) string {
	return canonicalPage(strings.TrimSpace(cmp.Or(r.Value(x.thread), r.Value(x.link))))
}

// remember lets later rows find a row's topic.
func (x *forumTable) remember(r textfile.Row, id string, topic *forumTopic) {
	x.topics[topic.key] = topic
	if title := strings.TrimSpace(r.Value(x.title)); title != "" {
		x.byTitle[strings.Clone(title)] = topic
	}
	if x.parent >= 0 && id != "" && x.threadOf(r) == "" {
		x.byID[strings.Clone(id)] = topic
	}
}

func (x *forumTable) asTopic(r textfile.Row, row api.Row, topic *forumTopic) api.Row {
	row.Type = "post"
	row.Key = topic.key
	row.Title = cmp.Or(r.Value(x.title), r.Value(x.thread))
	row.Body, row.Format = x.textOf(r)
	row.Locked = x.isClosed(r)
	row.Category = topic.category
	row.Tags = topic.tags
	if row.Status == deleted { // a topic cannot be a placeholder
		row.Status = rejected
	}
	return row
}

// checkReply reports a reply that contradicts its topic's row.
func (x *forumTable) checkReply(r textfile.Row, createdAt time.Time, topic *forumTopic) {
	x.checkFiling(r, &topic.filing)
	if !createdAt.IsZero() && createdAt.Before(topic.createdAt) {
		x.to.Partial(r.Line(), fmt.Errorf(
			"this reply is older than its topic in line %d; sort the file by date, oldest first", topic.line))
		topic.createdAt = time.Time{} // one report per topic
	}
}
