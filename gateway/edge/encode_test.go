package edge

import (
	"encoding/json/v2"
	"reflect"
	"strings"
	"testing"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/test/testutil/fields"
	"ticketing/test/testutil/racerun"
)

func marshal(t *testing.T, v any) string {
	t.Helper()
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// The encoders by hand write what json.Marshal writes: of everything, and of as little as there can be.
func TestEncodersWriteAllFields(t *testing.T) {
	racerun.SkipIfShort(t)
	full := fields.Filled[api.Post]()
	bare := api.Post{ID: full.ID, Author: full.Author, Status: domain.Pending}
	for _, p := range []api.Post{full, bare} {
		if got, want := string(appendPost(nil, &p)), marshal(t, p); got != want {
			t.Errorf("a post is\n%s, want\n%s", got, want)
		}
	}
	comment := fields.Filled[api.Comment]()
	few := api.Comment{ID: full.ID, PostID: full.ID, Author: full.Author, Status: domain.Pending}
	for _, c := range []api.Comment{comment, few} {
		if got, want := string(appendComment(nil, &c)), marshal(t, c); got != want {
			t.Errorf("a comment is\n%s, want\n%s", got, want)
		}
	}
	uncounted := strings.Replace(marshal(t, api.Hit{Post: &bare}), `,"commentCount":0`, "", 1)
	for want, h := range map[string]api.Hit{uncounted: {Post: &bare}, marshal(t, api.Hit{Comment: &comment}): {Comment: &comment}, "{}": {}} {
		if got := string(appendHit(nil, &h)); got != want {
			t.Errorf("a hit is\n%s, want\n%s", got, want)
		}
	}
}

// Answers with hits in them have these as a search does, and leave out a decision that there is not.
func TestReplyWritesHits(t *testing.T) {
	comment := fields.Filled[api.Comment]()
	hit := api.Hit{Comment: &comment}
	got, err := json.Marshal([]api.Past{{Item: hit}}, replies)
	if want := `[{"item":` + marshal(t, hit) + `}]`; err != nil || string(got) != want {
		t.Errorf("%v\n%s, want\n%s", err, got, want)
	}
}

// Pages are what the API's types say, and every field in them comes from the domain.
func TestEncodersWritePages(t *testing.T) {
	racerun.SkipIfShort(t)
	post, comment := fields.Filled[domain.Post](), fields.Filled[domain.Comment]()
	post.Status = domain.Held
	post.StoredCode = domain.ReasonPremoderation
	comment.Content = post.Content
	thread := domain.ThreadPage{Post: domain.FeedPost{Post: post, Comments: 7, ActiveAt: post.CreatedAt,
		MergedInto: comment.ID},
		Comments: []domain.Comment{comment, comment}}
	p, c := FeedPostOf(&thread.Post), CommentOf(&comment)
	for _, v := range []reflect.Value{reflect.ValueOf(p), reflect.ValueOf(c)} {
		for i := range v.NumField() {
			if f := v.Type().Field(i); !f.Anonymous && v.Field(i).IsZero() && f.Name != "ThreadStatus" { // of the post
				t.Errorf("%v.%s comes from nowhere", v.Type(), f.Name)
			}
		}
	}
	gone := []domain.GoneComment{{ID: comment.ID, Parent: post.ID}, {ID: post.ID}}
	thread.Gone = gone
	for _, tc := range []struct {
		got  []byte
		want any
	}{
		{AppendFeed(nil, []domain.FeedPost{thread.Post, thread.Post}, "n"), api.List[api.Post]{Items: []api.Post{p, p}, Next: "n"}},
		{AppendFeed(nil, nil, ""), api.List[api.Post]{}},
		{AppendComments(nil, thread.Comments, nil, ""), api.List[api.Comment]{Items: []api.Comment{c, c}}},
		{AppendComments(nil, thread.Comments, gone, "n"),
			api.CommentList{Items: []api.Comment{c, c}, Gone: gone, Next: "n"}},
		{AppendThread(nil, &thread, "n"), api.Thread{Post: p, Comments: []api.Comment{c, c}, Gone: gone, Next: "n"}},
		{AppendHits(nil, []domain.SearchHit{{Comment: &comment}}, "n"), api.List[api.Hit]{Items: []api.Hit{{Comment: &c}}, Next: "n"}},
	} {
		if want := marshal(t, tc.want); string(tc.got) != want {
			t.Errorf("%T is\n%s, want\n%s", tc.want, tc.got, want)
		}
	}
}

func TestEncodersWriteVerdicts(t *testing.T) {
	racerun.SkipIfShort(t)
	all := []api.Verdict{fields.Filled[api.Verdict](), {Action: "allow"},
		{Labels: []api.VerdictLabel{{Score: 0.0001}, {Score: 1}, {Name: `"`}}}}
	if got, want := string(AppendVerdicts(nil, all)), marshal(t, api.List[api.Verdict]{Items: all}); got != want {
		t.Errorf("verdicts are\n%s, want\n%s", got, want)
	}
}

func TestScoresHaveTheirShortestForm(t *testing.T) {
	scores := []float64{0.00004, 0.00005, 0.12345, 1.0 / 3, 0.99999, 1.5, -0.25}
	for steps := range domain.FullScore + 1 {
		scores = append(scores, float64(steps)/domain.FullScore)
	}
	for _, score := range scores {
		if got, want := string(appendScore(nil, score)), marshal(t, score); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
