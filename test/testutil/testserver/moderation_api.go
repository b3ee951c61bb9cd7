package testserver

import (
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"ticketing/client"
	"ticketing/domain"
)

// Item returns an item for a stateless check, by an author of its own.
func Item(id, text string) client.JudgedText {
	return client.JudgedText{ID: id, Text: text, Author: client.Writer{ID: "by-" + id}}
}

// StoredJSON returns the JSON of an item to store, by an author of its own. The fields are JSON members.
func StoredJSON(id, fields string) string {
	return fmt.Sprintf(`{"id":%q,"keep":true,"author":{"id":"by-%s"},%s}`, id, id, fields)
}

// StatelessJSON returns the JSON of an item for a stateless check. The fields are JSON members.
func StatelessJSON(fields string) string { return `{"id":"a","author":{"id":"ada"},` + fields + `}` }

// ImagesJSON returns an item's member "images".
func ImagesJSON(images ...string) string { return `"images":[` + strings.Join(images, ",") + `]` }

// FileJSON returns an image file as an element of [ImagesJSON].
func FileJSON(file []byte) string {
	return `{"data":"` + base64.StdEncoding.EncodeToString(file) + `"}`
}

// A JudgeResult is a verdict, a batch of results or an error.
type JudgeResult struct {
	Status     int
	Code       string
	Action     string
	Reason     string
	Decision   string
	By         string
	Appeal     string
	Superseded bool
	Hits       []string
	Places     []struct{ Start, End int }
	Images     []client.ItemImage
	Error      *JudgeResult
	Items      []JudgeResult
}

// Judge has the operator post JSON to a space's /judge.
func (s *Site) Judge(space, body string) JudgeResult {
	s.T.Helper()
	return s.JudgeAt(space, "judge", body)
}

// JudgeAt is [Site.Judge] for another route below a space.
func (s *Site) JudgeAt(space, route, body string) JudgeResult {
	s.T.Helper()
	response := s.Do(s.Operator.Token(), http.MethodPost, "/api/spaces/"+space+"/"+route, body)

	var result JudgeResult
	response.Decode(&result)
	result.Status = response.Status
	return result
}

// JudgeInBatches evaluates items in requests of 100. With the race detector or on a busy machine, a request with 1,000
// items can exceed the server's timeout.
func (s *Site) JudgeInBatches(c *client.Client, space string, items []client.JudgedText) []client.Verdict {
	var verdicts []client.Verdict
	for batch := range slices.Chunk(items, 100) {
		verdicts = append(verdicts, Must(c.JudgeMany(s.Ctx, space, batch))...)
	}
	return verdicts
}

// StoreTexts stores each text as an item by its own author, whose account is one hour old.
func (s *Site) StoreTexts(space string, texts ...string) []client.Verdict {
	var items []client.JudgedText
	for _, text := range texts {
		id := fmt.Sprint(domain.Hash64([]byte(text)))
		author := client.Writer{ID: id, Name: "Someone", CreatedAt: s.Now().Add(-time.Hour)}
		items = append(items, client.JudgedText{ID: id, Text: text, Keep: true, Author: author})
	}
	return s.JudgeInBatches(s.Operator, space, items)
}

// BlockImage adds the hashes of a checked image to a new hash list of a space, and waits until it is rejected.
func (s *Site) BlockImage(space, list string, settings domain.HashListSettings, image client.ItemImage) {
	s.T.Helper()
	lists := s.Node.Services().HashLists
	operator := domain.Principal{ID: domain.NewID(0, s.Now(), 1), Roles: domain.RoleOperator}
	meta := func(step string) domain.Meta {
		return domain.Meta{ID: domain.NewCommandID(s.Now(), domain.Hash64([]byte(list+step))), At: s.Now()}
	}

	Must(lists.SaveHashList(s.Ctx, domain.SaveHashList{
		Meta:             meta("save"),
		By:               operator,
		Space:            space,
		Name:             list,
		HashListSettings: settings,
	}))
	Must(lists.ChangeHashes(s.Ctx, domain.ChangeHashes{
		Meta:    meta("add"),
		By:      operator,
		Space:   space,
		Name:    list,
		Mode:    domain.AddHashes,
		IfMatch: domain.AnyMatch,
		Hashes: []domain.ImageHash{
			{Type: domain.HashPDQ, Value: [32]byte(Must(hex.DecodeString(image.PDQ)))},
			{Type: domain.HashSHA256, Value: [32]byte(Must(hex.DecodeString(image.SHA256)))},
		},
	}))

	s.Until("the list applies", func() bool {
		return s.Judge(space, StatelessJSON(ImagesJSON(`{"sha256":"`+image.SHA256+`"}`))).Action == "reject"
	})
}
