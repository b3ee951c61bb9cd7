package main

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log"
	"net"
	"strings"
	"sync"

	"ticketing/client"
	"ticketing/domain"
)

const chatHelp = "Commands: /report NAME#ID REASON, /appeal ID REASON, /history, /erase"

// chat is a room for people who connect with nc. It knows only who is connected: messages, reports, sanctions and
// appeals are all stored by the moderation server.
type chat struct {
	api   *client.Client
	space string

	mu    sync.Mutex
	names map[net.Conn]string
}

func newChat(api *client.Client, space string) *chat {
	return &chat{api: api, space: space, names: map[net.Conn]string{}}
}

func (c *chat) serve(ctx context.Context, ln net.Listener) error {
	hook, err := c.webhook(ctx)
	if err != nil {
		return err
	}
	go func() { // reconnects by itself, until the API key is revoked
		handle := func(e client.WebhookEntry) error { c.handleEvent(ctx, e); return nil }
		err := c.api.FollowWebhook(ctx, hook.ID, 0, handle)
		if ctx.Err() == nil {
			log.Fatal("cannot read events: ", err)
		}
	}()
	for {
		conn, err := ln.Accept()
		if err != nil {
			return err
		}
		go c.talk(ctx, conn)
	}
}

// webhook finds or creates the webhook that stores the space's events.
func (c *chat) webhook(ctx context.Context) (client.Webhook, error) {
	all, err := c.api.Webhooks(ctx)
	if err != nil {
		return client.Webhook{}, err
	}
	for _, w := range all {
		if w.URL == "" && w.Space == c.space && len(w.Events) == 0 {
			return w, nil
		}
	}
	return c.api.CreateWebhook(ctx, client.NewWebhook{Space: c.space})
}

// talk serves one connection. A real chat would authenticate the user here, and use their account's ID.
func (c *chat) talk(ctx context.Context, conn net.Conn) {
	defer conn.Close()
	lines := bufio.NewScanner(conn)
	fmt.Fprintln(conn, "What is your name?")
	if !lines.Scan() {
		return
	}
	name := strings.ReplaceAll(strings.Join(strings.Fields(lines.Text()), "_"), "#", "_")
	c.mu.Lock()
	c.names[conn] = name
	fmt.Fprintln(conn, "Welcome!", chatHelp)
	c.mu.Unlock()
	for lines.Scan() {
		response, err := c.handleLine(ctx, name, lines.Text())
		if refused, ok := errors.AsType[*client.Error](err); ok {
			response = refused.Detail
		} else if err != nil {
			response = "Moderation is unavailable. Please try again."
		}
		if response != "" {
			fmt.Fprintln(conn, response)
		}
	}
	c.mu.Lock()
	delete(c.names, conn)
	c.mu.Unlock()
}

// handleLine runs a command or sends a message, and returns the response for its author.
func (c *chat) handleLine(ctx context.Context, name, line string) (string, error) {
	me := client.ExternalPerson{ID: name}
	command, rest, _ := strings.Cut(line, " ")
	target, reason, _ := strings.Cut(rest, " ")
	switch command {
	case "/report":
		author, id, _ := strings.Cut(target, "#")
		_, err := c.api.ReportExternal(ctx, c.space,
			client.ExternalReport{ID: id, Author: client.ExternalPerson{ID: author}, Reporter: me, Reason: reason})
		return "Thank you. A moderator will review it.", err
	case "/appeal":
		_, err := c.api.AppealExternal(ctx, c.space, client.ExternalAppeal{ID: target, Author: me, Reason: reason})
		return "Your appeal was sent.", err
	case "/history":
		history, err := c.api.ExternalAuthor(ctx, c.space, name, client.Page{Limit: 10})
		response := "Your latest messages:"
		for _, item := range history.Items {
			response += fmt.Sprintf("\n%s (%s): %s", item.ID, item.Action, item.Text)
		}
		return response, err
	case "/erase":
		return "", c.api.EraseExternalAuthor(ctx, c.space, name)
	}
	return c.say(ctx, name, line)
}

// say sends a message to moderation. It appears in the room when its event arrives.
func (c *chat) say(ctx context.Context, name, text string) (string, error) {
	id := rand.Text()[:8]
	v, err := c.api.Judge(ctx, c.space,
		client.JudgedText{ID: id, Text: text, Keep: true, Author: client.Writer{ID: name, Name: name}})
	switch v.Action {
	case "hold":
		return "Your message waits for a moderator.", nil
	case "reject": // also while its author is muted
		return fmt.Sprintf("Your message %s was not sent. %s", id, v.Reason), nil
	}
	return "", err
}

// handleEvent shows what the rules and the moderators have decided.
func (c *chat) handleEvent(ctx context.Context, e client.WebhookEntry) {
	switch d := e.Event.Data; {
	case e.Event.Type == domain.HookAuthorErased:
		c.tell("", "All messages of %s were erased.", d.Author.ID)
	case e.Event.Type == domain.HookSanctionCreated && d.Sanction.Author != nil:
		c.tell(d.Sanction.Author.ID, "Sanction: %s. %s", d.Sanction.Kind, d.Reason)
	case e.Event.Type != domain.HookItemDecided:
	case d.Action != "reject":
		c.publish(ctx, d.Item.Author, d.Item.ID)
	case d.By == "moderator":
		c.tell("", "%s#%s was removed.", d.Item.Author, d.Item.ID)
		c.tell(d.Item.Author, "Reason: %s To appeal, type /appeal %s REASON", d.Reason, d.Item.ID)
	}
}

// publish shows an approved message, unless a moderator has only dismissed a report about it.
func (c *chat) publish(ctx context.Context, author, id string) {
	item, err := c.api.ExternalItem(ctx, c.space, author, id)
	if err != nil { // for example, it was erased in the meantime
		log.Print("cannot show a message: ", err)
		return
	}
	n := len(item.Tickets)
	dismissed := n > 0 && item.Tickets[n-1].Kind == domain.TicketReport && item.By == "moderator"
	if !dismissed && (item.Action == "allow" || item.Action == "flag") {
		c.tell("", "%s#%s: %s", author, id, item.Text)
	}
}

// tell writes a line to the user with a name, or to everyone if it is empty.
func (c *chat) tell(name, format string, args ...any) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn, connected := range c.names {
		if name == "" || name == connected {
			fmt.Fprintf(conn, format+"\n", args...)
		}
	}
}
