package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/importer/upload"
)

// Files may have the newest comments first, and authors write below several videos: rules get
// them as they were written.
func TestImportYouTubeOldestFirst(t *testing.T) {
	var sent []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var answer struct {
			Items []client.RowResult `json:"items"`
		}
		for rows := json.NewDecoder(r.Body); rows.More(); {
			var row client.Row
			if err := rows.Decode(&row); err != nil {
				t.Error(err)
				return
			}
			result := client.RowResult{ID: domain.ID{1}, Created: true}
			if row.Type == "comment" {
				sent = append(sent, row.Text)
				result.Error = "It is refused."
			}
			answer.Items = append(answer.Items, result)
		}
		_ = json.NewEncoder(w).Encode(answer)
	}))
	t.Cleanup(server.Close)
	t.Setenv("TICKETING_URL", server.URL)
	t.Setenv("TICKETING_TOKEN", "x")
	falling := write(t, "a.csv", csvHead+
		"1,Ann,2014-07-25T00:00:00,fifth,0\n2,Ann,2014-07-23T00:00:00,third,0\n3,Ann,2014-07-21T00:00:00,first,0\n")
	rising := write(t, "b.csv", csvHead+"4,Ann,2014-07-22T00:00:00,second,0\n5,Ann,2014-07-24T00:00:00,fourth,0\n")
	code, out, _ := command(t, "", "import", "youtube", falling, rising, "--json")
	s := decode[upload.Summary](t, out)
	if code != exitPartly {
		t.Errorf("exit code %d", code)
	}
	if want := []string{"first", "second", "third", "fourth", "fifth"}; !slices.Equal(sent, want) {
		t.Errorf("sent %q", sent)
	}
	faults := []upload.Fault{{File: falling, Line: 2}, {File: falling, Line: 3}, {File: falling, Line: 4},
		{File: rising, Line: 2}, {File: rising, Line: 3}}
	for i := range faults {
		faults[i].Error = "It is refused."
	}
	if !slices.Equal(s.Faults, faults) {
		t.Errorf("faults %+v", s.Faults)
	}
}
