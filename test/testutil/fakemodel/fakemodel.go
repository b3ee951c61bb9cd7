// Package fakemodel is an external model for tests. It listens on loopback and speaks the chat completions,
// moderations and Perspective formats, with scripted answers and failures.
package fakemodel

import (
	"cmp"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
)

// By default the model reports a violation, with this label and rationale, for texts that contain Trigger. No built-in
// rule reacts to the word.
const (
	Name      = "fake-model"
	Trigger   = "marmalade"
	Label     = "harassment"
	Rationale = "The text taunts another member."
)

// Request is a request that the model received.
type Request struct {
	Format string   // "chat", "moderations" or "perspective"
	Text   string   // the content to classify
	System string   // the system message of a chat request
	Images []string // the URLs of the image parts
	Key    string
	Body   string
}

// Reply scripts a response. The zero value says that the text is clean.
type Reply struct {
	Violation bool
	Labels    []string // of a violation; Label by default
	Rationale string   // chat only
	Score     float64  // of each label; 0.99 for a violation and otherwise 0.01 by default
	AppliedTo []string // the input types of each label, in the moderations format; omitted by default

	Status     int             // 200 by default
	RetryAfter string          // the Retry-After header
	Body       string          // replaces the whole response body
	Wait       <-chan struct{} // delays the response until the channel is closed or the client gives up
}

// Default is the initial script.
func Default(r Request) Reply {
	if strings.Contains(r.Text, Trigger) {
		return Reply{Violation: true, Rationale: Rationale}
	}
	return Reply{Rationale: "The text is harmless."}
}

// Server is a running fake. Its methods are safe for concurrent use.
type Server struct {
	URL string // the origin, which is a valid endpoint URL for every format

	http     *httptest.Server
	mu       sync.Mutex
	script   func(Request) Reply
	requests []Request
	stopped  bool
}

// Start runs a server until the test ends.
func Start(t testing.TB) *Server {
	s := &Server{script: Default}
	mux := http.NewServeMux()
	mux.Handle("POST /v1/chat/completions", s.handler("chat"))
	mux.Handle("POST /v1/moderations", s.handler("moderations"))
	mux.Handle("POST /v1alpha1/comments:analyze", s.handler("perspective"))
	s.http = httptest.NewServer(mux)
	s.URL = s.http.URL
	t.Cleanup(func() {
		s.Stop()
		s.http.Close()
	})
	return s
}

// Script replaces the function that answers requests. It may be called from several goroutines at once.
func (s *Server) Script(script func(Request) Reply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.script = script
}

// Requests returns the requests so far, except those that arrived while the server was stopped.
func (s *Server) Requests() []Request {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.requests)
}

// Stop drops all connections, and every new one, until Restart. The port stays bound so that no other test takes it.
func (s *Server) Stop() {
	s.mu.Lock()
	s.stopped = true
	s.mu.Unlock()
	s.http.CloseClientConnections()
}

// Restart undoes Stop.
func (s *Server) Restart() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = false
}

// record logs a request and returns the current script, or nil if the server is stopped.
func (s *Server) record(r Request) func(Request) Reply {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped {
		return nil
	}
	s.requests = append(s.requests, r)
	return s.script
}

func (s *Server) handler(format string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		req, err := readRequest(format, r)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		script := s.record(req)
		if script == nil {
			panic(http.ErrAbortHandler)
		}
		reply := script(req)
		if reply.Wait != nil {
			select {
			case <-reply.Wait:
			case <-r.Context().Done():
				return
			}
		}
		if reply.RetryAfter != "" {
			w.Header().Set("Retry-After", reply.RetryAfter)
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(cmp.Or(reply.Status, http.StatusOK))
		_, _ = io.WriteString(w, cmp.Or(reply.Body, reply.encode(format)))
	}
}

func readRequest(format string, r *http.Request) (Request, error) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return Request{}, err
	}
	var in struct {
		Messages []struct{ Content content }
		Input    content
		Comment  struct{ Text string }
		Content  string // of the JSON object in the user message
	}
	err = json.Unmarshal(body, &in)
	req := Request{
		Format: format,
		Body:   string(body),
		Key:    cmp.Or(r.Header.Get("X-Goog-Api-Key"), strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")),
	}
	if len(in.Messages) == 2 {
		req.System = in.Messages[0].Content.text
		req.Images = in.Messages[1].Content.images
		err = json.Unmarshal([]byte(in.Messages[1].Content.text), &in)
	}
	req.Text, req.Images = cmp.Or(in.Content, in.Input.text, in.Comment.Text), append(req.Images, in.Input.images...)
	return req, err
}

// content is a string, or an array of text and image parts.
type content struct {
	text   string
	images []string
}

func (c *content) UnmarshalJSON(data []byte) error {
	var parts []struct {
		Type, Text string
		Image      struct{ URL string } `json:"image_url"`
	}
	if json.Unmarshal(data, &parts) != nil {
		return json.Unmarshal(data, &c.text)
	}
	for _, part := range parts {
		c.text += part.Text
		if part.Type == "image_url" {
			c.images = append(c.images, part.Image.URL)
		}
	}
	return nil
}

type object = map[string]any

func (r Reply) encode(format string) string {
	if r.Status >= http.StatusMultipleChoices {
		return toJSON(object{"error": object{"message": "Scripted failure."}})
	}
	labels := r.Labels
	score := cmp.Or(r.Score, 0.01)
	if len(labels) == 0 {
		labels = []string{Label}
	}
	if r.Violation {
		score = cmp.Or(r.Score, 0.99)
	}
	flags := object{}
	scores := object{}
	attributes := object{}
	applied := object{}
	for _, label := range labels {
		flags[label], scores[label], applied[label] = r.Violation, score, r.AppliedTo
		attributes[strings.ToUpper(label)] = object{"summaryScore": object{"value": score, "type": "PROBABILITY"}}
	}
	switch format {
	case "moderations":
		result := object{"flagged": r.Violation, "categories": flags, "category_scores": scores}
		if r.AppliedTo != nil {
			result["category_applied_input_types"] = applied
		}
		return toJSON(object{"model": Name, "results": []object{result}})
	case "perspective":
		return toJSON(object{"attributeScores": attributes})
	}
	if !r.Violation {
		labels = []string{}
	}
	return ChatBody(toJSON(object{"rationale": r.Rationale, "labels": labels, "violation": r.Violation}))
}

// ChatBody returns a chat completion whose message is content, for [Reply.Body].
func ChatBody(content string) string {
	return toJSON(object{
		"model":   Name,
		"choices": []object{{"finish_reason": "stop", "message": object{"role": "assistant", "content": content}}},
	})
}

func toJSON(v any) string {
	data, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(data)
}
