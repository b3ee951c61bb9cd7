package main

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/url"
	"os"
	"strings"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"ticketing/client"
)

// mastodon brings what people report on a Mastodon server into the queue, and decisions back. What no rule objects to
// stays with Mastodon's own moderators.
//
// It follows Webhooks::DeliveryWorker, TextFormatter and Admin::AccountAction of github.com/mastodon/mastodon.
type mastodon struct {
	http.ServeMux
	api    *client.Client
	space  string
	site   string // such as https://social.example.org
	token  string // with admin:read:reports, admin:write:reports and admin:write:accounts
	secret string // of the webhook there
	ours   string // secret of the webhook here
}

func newMastodon(api *client.Client, space string) *mastodon {
	m := &mastodon{
		api:    api,
		space:  space,
		site:   os.Getenv("MASTODON_URL"),
		token:  os.Getenv("MASTODON_TOKEN"),
		secret: os.Getenv("MASTODON_SECRET"),
		ours:   os.Getenv("TICKETING_WEBHOOK_SECRET"),
	}
	m.HandleFunc("POST /reports", m.reported)
	m.HandleFunc("POST /decisions", m.decided)
	return m
}

// report is what this program reads of a Mastodon report.
type report struct {
	ID            string
	Resolved      bool `json:"action_taken"`
	TargetAccount struct {
		ID, Username string
		Domain       string // empty for a local account
	} `json:"target_account"`
	Statuses []status
}

// reported has the reported posts judged, all of a report as one text with its id. Mastodon retries after 401, 408, 429
// and any 5xx but 501. After other errors it drops the event.
func (m *mastodon) reported(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 4<<20))
	mac := hmac.New(sha256.New, []byte(m.secret))
	mac.Write(body)
	right := "sha256=" + hex.EncodeToString(mac.Sum(nil))
	if err != nil || !hmac.Equal([]byte(r.Header.Get("X-Hub-Signature")), []byte(right)) {
		http.Error(w, "the signature does not match MASTODON_SECRET", http.StatusUnauthorized)
		return
	}
	var in struct {
		Event  string
		Object report
	}
	if json.Unmarshal(body, &in) != nil {
		http.Error(w, "this is not a Mastodon event", http.StatusBadRequest)
		return
	}
	text := plainText(in.Object.Statuses)
	if in.Event != "report.created" || text == "" {
		return
	}
	who := in.Object.TargetAccount
	link := m.site + "/admin/reports/" + in.Object.ID
	_, err = m.api.Judge(r.Context(), m.space, client.JudgedText{
		ID:     in.Object.ID,
		Text:   text,
		Author: client.Writer{ID: who.ID, Name: who.Username},
		Link:   link,
		Keep:   true,
	})
	if err != nil {
		log.Printf("report %s is not judged: %v", in.Object.ID, err)
		http.Error(w, "the report could not be judged", http.StatusBadGateway)
	}
}

// decided receives the ticketing server's webhook. The server sends an event again until the response is a success.
func (m *mastodon) decided(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, 1<<20))
	check, bad := standardwebhooks.NewWebhook(m.ours)
	var e client.CloudEvent
	if err != nil || bad != nil || check.Verify(body, r.Header) != nil || json.Unmarshal(body, &e) != nil {
		http.Error(w, "this is no event of the ticketing server's, or TICKETING_WEBHOOK_SECRET is another one",
			http.StatusBadRequest)
		return
	}
	switch d := e.Data; {
	case d.Undone:
		err = m.call(r.Context(), http.MethodPost, "reports/"+d.Item.ID+"/reopen", nil, nil)
	case e.Type == "item.decided" && d.By == "moderator":
		err = m.apply(r.Context(), d.Item.ID, d.Action, d.Reason)
	}
	if err != nil {
		log.Printf("report %s: %v", e.Subject, err)
		http.Error(w, "Mastodon does not take the decision", http.StatusBadGateway)
	}
}

// apply carries out a moderator's decision about a report. Mastodon's own state makes that idempotent, also across
// restarts of this program: a warning resolves the report, so a repeated event cannot add a second strike.
func (m *mastodon) apply(ctx context.Context, id, action, reason string) error {
	var now report
	if err := m.call(ctx, http.MethodGet, "reports/"+id, nil, &now); err != nil || now.Resolved {
		return err
	}
	switch {
	case action != "reject":
		return m.call(ctx, http.MethodPost, "reports/"+id+"/resolve", nil, nil)
	case now.TargetAccount.Domain != "": // a warning would reach nobody, and close the report with the post still up
		log.Printf("report %s is about a remote account, and stays open for Mastodon's moderators", id)
		return nil
	}
	warning := url.Values{"type": {"none"}, "report_id": {id}, "text": {reason}, "send_email_notification": {"true"}}
	return m.call(ctx, http.MethodPost, "accounts/"+now.TargetAccount.ID+"/action", warning, nil)
}

// call sends a request to Mastodon's admin API, and decodes the response into out unless that is nil.
func (m *mastodon) call(ctx context.Context, method, path string, form url.Values, out any) error {
	req, err := http.NewRequestWithContext(ctx, method, m.site+"/api/v1/admin/"+path, strings.NewReader(form.Encode()))
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+m.token)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("the answer is %s", resp.Status)
	}
	if out == nil {
		return nil
	}
	return json.NewDecoder(resp.Body).Decode(out)
}
