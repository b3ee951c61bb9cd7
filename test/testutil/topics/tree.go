package topics

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"time"

	"ticketing/api"
)

// TreeRows returns the body of an import request: one author, a post, and its comments. A fifth of the comments are at
// the top level, and the others reply to a recent one, so some branches are deep.
func TreeRows(comments int, start time.Time) []byte {
	random := rand.New(rand.NewPCG(3, 4))
	post := fmt.Sprint("tree-", comments)
	rows := []api.Row{
		{Type: "user", Key: "author", Name: "Imported author"},
		{Type: "post", Key: post, Author: "author", Title: "A long topic", Body: "Which opening?", Status: "approved"},
	}
	for i, text := range Chess.Texts(1, comments) {
		row := api.Row{
			Type:   "comment",
			Key:    fmt.Sprint(post, "-", i),
			Post:   post,
			Author: "author",
			Text:   text,
			Status: "approved",
		}
		if i > 1 && random.IntN(5) > 0 {
			row.Parent = fmt.Sprint(post, "-", i-1-random.IntN(2))
		}
		rows = append(rows, row)
	}

	var body bytes.Buffer
	for i, row := range rows {
		row.CreatedAt = start.Add(time.Duration(i) * time.Millisecond)
		_ = json.NewEncoder(&body).Encode(row) // cannot fail
	}
	return body.Bytes()
}
