package main

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"log"
	"net/http"
	"strings"

	"ticketing/client"
)

// coral is an external moderation phase of Coral: it is asked about each comment before that appears. Requests, answers
// and signatures are as in services/comments/pipeline/phases/external.ts of github.com/coralproject/talk.
type coral struct {
	api    *client.Client
	space  string
	secret string // of the phase, from Coral's settings
}

// coralComment is what this program reads of a request. Comments have no ids yet, so nothing can be kept here: what is
// held waits in Coral's own queue.
type coralComment struct {
	Action  string // NEW or EDIT
	Comment struct{ Body string }
	Author  struct{ ID, Role string }
}

// coralResponse decides about a comment. Coral notifies the author of a rejection only if it has a ModerationAction.
type coralResponse struct {
	Status           string       `json:"status"`
	ModerationAction *coralAction `json:"moderationAction,omitempty"`
}

type coralAction struct {
	Status          string `json:"status"`
	RejectionReason struct {
		Code         string `json:"code"`
		CustomReason string `json:"customReason,omitempty"` // Coral refuses the whole response for an empty string
	} `json:"rejectionReason"`
}

// coralStatus is what becomes of a comment. Without a status Coral goes on as if nobody had been asked.
var coralStatus = map[string]string{"hold": "SYSTEM_WITHHELD", "reject": "REJECTED"}

func (c *coral) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1<<20))
	var in coralComment
	if err != nil || !c.signed(body, r.Header.Get("X-Coral-Signature")) || json.Unmarshal(body, &in) != nil {
		http.Error(w, "this is no request of Coral's, or CORAL_SECRET is another one", http.StatusBadRequest)
		return
	}
	text := client.JudgedText{ID: rand.Text(), Text: in.Comment.Body, Author: client.Writer{ID: in.Author.ID}}
	if in.Action == "EDIT" {
		text.Revision = 2 // Coral does not count edits. Rules read any revision above 1 as an edit.
	}
	v, err := c.api.Judge(r.Context(), c.space, text)
	if err != nil {
		log.Print("a comment is not judged: ", err) // Coral goes on without an answer
		http.Error(w, "the comment could not be judged", http.StatusBadGateway)
		return
	}
	out := coralResponse{Status: coralStatus[v.Action]}
	if out.Status == "" {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	if v.Action == "reject" {
		out.ModerationAction = &coralAction{Status: out.Status}
		out.ModerationAction.RejectionReason.Code = "OTHER"
		out.ModerationAction.RejectionReason.CustomReason = v.Reason
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(out)
}

// signed reports whether one of the signatures in the header is right: there are two while a secret is replaced.
func (c *coral) signed(body []byte, header string) bool {
	mac := hmac.New(sha256.New, []byte(c.secret))
	mac.Write(body)
	right := "sha256=" + hex.EncodeToString(mac.Sum(nil))
	for one := range strings.SplitSeq(header, ",") {
		if hmac.Equal([]byte(one), []byte(right)) {
			return true
		}
	}
	return false
}
