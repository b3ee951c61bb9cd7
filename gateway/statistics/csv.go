package statistics

import (
	"bytes"
	"encoding/csv"
	"net/http"
	"strconv"
	"time"

	"ticketing/api"
	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/internal/textfile"
)

// periodRows returns a CSV header and one row per period.
func periodRows(s *api.Statistics) [][]string {
	rows := [][]string{{s.By, "posts", "comments", "rejected", "held", "reports", "appeals", "appeals decided",
		"appeals won", "decided", "half within seconds", "waiting"}}
	for i := range s.Periods {
		p := &s.Periods[i]
		row := []string{p.From.Format(time.DateOnly)}
		for _, n := range []uint64{p.Posts, p.Comments, p.Rejected, p.Held, p.Reports, p.Appeals, p.AppealsDecided,
			p.AppealsWon, p.Decided, uint64(p.HalfWithin), p.Waiting} {
			row = append(row, strconv.FormatUint(n, 10))
		}
		if p.HalfWithin == 0 {
			row[10] = ""
		}
		rows = append(rows, row)
	}
	return rows
}

// moderatorRows returns a CSV header and the decision counts of each moderator in each period.
func moderatorRows(s *api.Statistics) [][]string {
	rows := [][]string{{s.By, "moderator", "id", "approved", "rejected", "answered"}}
	for i := range s.Periods {
		p := &s.Periods[i]
		for _, m := range p.Moderators {
			rows = append(rows, []string{p.From.Format(time.DateOnly), textfile.TextCell(m.Name), m.ID.String(),
				strconv.FormatUint(m.Approved, 10), strconv.FormatUint(m.Rejected, 10), strconv.FormatUint(m.Answered, 10)})
		}
	}
	return rows
}

var typeCSV = []byte("text/csv; charset=utf-8")

// sendCSV responds with rows as a CSV download.
func sendCSV(c *edge.Call, name string, rows [][]string) error {
	var b bytes.Buffer
	if err := csv.NewWriter(&b).WriteAll(rows); err != nil {
		return domain.Wrap("gateway.sendCSV", err)
	}
	c.Send(http.StatusOK, b.Bytes())
	c.SetContentTypeBytes(typeCSV)
	c.Response.Header.Set("Content-Disposition", `attachment; filename="`+name+`.csv"`)
	return nil
}
