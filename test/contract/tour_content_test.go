package contract

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/test/testutil/topics"
)

// The size of the tour's generated content.
const (
	busyPeople   = 500
	busyComments = 300
	busyTickets  = 40
)

// busyForum generates the rows of a busy forum.
type busyForum struct {
	random *rand.Rand
	now    time.Time
	rows   []api.Row // starting with the people
}

// furnishBusyForum adds many people, a long topic and a long queue, and returns the topic's ID. It imports them in one
// request, which hashes no passwords and runs no rules.
func furnishBusyForum(t *testing.T, op *client) string {
	t.Helper()
	f := busyForum{random: rand.New(rand.NewPCG(1, 2)), now: time.Now().AddDate(0, 0, -30)}
	f.addPeople()
	post := f.add(api.Row{
		Type:   "post",
		Author: f.author(),
		Title:  "Which game taught you the most, and what would you play differently today?",
		Body:   f.text(),
		Status: "approved",
	})
	f.addTree(post)

	for range busyTickets {
		f.addComment(post, "", "held")
	}

	var body bytes.Buffer
	for _, row := range f.rows {
		if err := json.NewEncoder(&body).Encode(row); err != nil {
			t.Fatal(err)
		}
	}
	results := op.must(t, 200, "POST", "/api/import", body.Bytes(), "Content-Type", "application/x-ndjson").items()
	for _, result := range results {
		if result["error"] != nil {
			t.Fatal(result)
		}
	}

	openTicket(t, op, fmt.Sprint(results[len(results)-1]["id"]))
	return fmt.Sprint(results[busyPeople]["id"])
}

func (f *busyForum) add(r api.Row) string {
	f.now = f.now.Add(50 * time.Minute)
	r.CreatedAt = f.now
	r.Key = fmt.Sprint(len(f.rows))
	f.rows = append(f.rows, r)
	return r.Key
}

func (f *busyForum) addPeople() {
	first := strings.Fields("Bo Chidi Élodie Farah Giulia Hiroshi Ingrid Kwame Łucja Maximiliane Noor Priya Ravi " +
		"Sofía Thandiwe Uma Vera Wei Yusuf Zoë")
	last := strings.Fields("Abara Berg Costa Dubois Eze Fischer García Haddad Ito Jansen Kowalska Li Mbeki Nguyen " +
		"O’Neill Papadopoulos Quinn Rossi Singh Tanaka Ueda Varga Wolfenden-Featherstone Xu Yılmaz")
	for _, i := range f.random.Perm(busyPeople) {
		f.add(api.Row{
			Type:  "user",
			Name:  first[i%len(first)] + " " + last[i/len(first)],
			Email: fmt.Sprintf("member%d@example.org", i),
		})
	}
}

// addTree adds comments that mostly reply to a recent one, which makes branches both deep and wide.
func (f *busyForum) addTree(post string) {
	var ids []string
	for i := range busyComments {
		var parent string
		if recent := min(i%15, 3); recent > 0 {
			parent = ids[i-1-f.random.IntN(recent)]
		}
		ids = append(ids, f.addComment(post, parent, "approved"))
	}
}

func (f *busyForum) addComment(post, parent, status string) string {
	return f.add(api.Row{
		Type:   "comment",
		Post:   post,
		Parent: parent,
		Author: f.author(),
		Text:   f.text(),
		Status: status,
	})
}

// author favors the earliest members, because a few people write most of a forum.
func (f *busyForum) author() string {
	return f.rows[int(f.random.ExpFloat64()*30)%busyPeople].Key
}

func (f *busyForum) text() string {
	sentences := topics.Chess.Texts(f.random.Uint64(), 1+int(f.random.ExpFloat64()*2))
	for i, s := range sentences {
		sentences[i] = strings.ToUpper(s[:1]) + s[1:]
	}
	return strings.Join(sentences, " ")
}
