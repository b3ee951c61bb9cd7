package main

import (
	"bufio"
	"fmt"
	"net"
	"regexp"
	"strings"
	"testing"
	"time"

	"ticketing/api"
	"ticketing/client"
	"ticketing/test/testutil/testserver"
)

// chatter is a user who is connected to the chat.
type chatter struct {
	t     *testing.T
	conn  net.Conn
	lines *bufio.Reader
}

func (c chatter) types(line string) { fmt.Fprintln(c.conn, line) }

// reads requires the next line to match a pattern, and returns the pattern's last group.
func (c chatter) reads(pattern string) string {
	c.t.Helper()
	line, err := c.lines.ReadString('\n')
	match := regexp.MustCompile("^" + pattern + "$").FindStringSubmatch(strings.TrimSpace(line))
	if match == nil {
		c.t.Fatalf("read %q, want %q; %v", line, pattern, err)
	}
	return match[len(match)-1]
}

// startChat starts the example, and returns a function that connects a user.
func startChat(t *testing.T, s *testserver.Site) func(name string) chatter {
	ln := must(net.Listen("tcp", "127.0.0.1:0"))
	t.Cleanup(func() { ln.Close() })
	must(s.Operator.CreateSpace(t.Context(), "chat", "Chat"))
	key := must(s.Operator.CreateKey(t.Context(),
		client.NewKey{Name: "Chat", Space: "chat", Scopes: []string{"judge", "moderate", "events"}}))
	go newChat(must(client.New(s.URL, client.Options{Token: key.Key})), "chat").serve(t.Context(), ln)
	return func(name string) chatter {
		conn := must(net.Dial("tcp", ln.Addr().String()))
		t.Cleanup(func() { conn.Close() })
		_ = conn.SetDeadline(time.Now().Add(2 * time.Minute))
		c := chatter{t, conn, bufio.NewReader(conn)}
		c.reads(`What is your name\?`)
		c.types(name)
		c.reads("Welcome!.*")
		return c
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func tryChat(t *testing.T, s *testserver.Site) {
	join := startChat(t, s)
	ann, ben := join("Ann"), join("Ben")
	everyoneReads := func(pattern string) string { t.Helper(); ann.reads(pattern); return ben.reads(pattern) }

	ann.types(advertising)
	ann.reads("Your message waits for a moderator.")
	ann.types("What a lovely place.")
	id := everyoneReads(`Ann#(\w+): What a lovely place.`) // and not the held message
	decide(t, s, "chat", "approve")
	everyoneReads(`Ann#\w+: ` + advertising)

	ben.types("/report Ann#" + id + " This is sarcasm.")
	ben.reads("Thank you.*")
	decide(t, s, "chat", "reject")
	everyoneReads("Ann#" + id + " was removed.")
	ann.reads("Reason: No advertising. To appeal.*")
	ann.types("/appeal " + id + " I meant it.")
	ann.reads("Your appeal was sent.")
	decide(t, s, "chat", "approve")
	everyoneReads("Ann#" + id + ": What a lovely place.")

	must(s.Operator.CreateSanction(t.Context(), "chat",
		api.NewSanction{Author: api.SanctionedAuthor{ID: "Ann"}, Kind: "mute", Reason: "Take a break."}))
	ann.reads("Sanction: mute. Take a break.")
	ann.types("Is anybody there?")
	ann.reads(`Your message \w+ was not sent. You are muted. Reason: Take a break.`)

	ann.types("/erase")
	everyoneReads("All messages of Ann were erased.")
	ann.types("/history")
	ann.reads("Your latest messages:")
	ann.types("Hello again.")
	ann.reads(`Your message \w+ was not sent. You are muted.`) // the mute outlasts the erasure, and its reason does not
}
