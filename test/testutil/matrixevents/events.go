// Package matrixevents builds Matrix events in the shapes that Element Web and Element X send, and those of the
// specification and its proposals. The tests of the adapter and those with a real Synapse share them.
package matrixevents

import (
	"encoding/json"
	"fmt"
	"maps"
)

// Object is a JSON object.
type Object = map[string]any

// An Event is the part of an event that its sender's client chooses.
type Event struct {
	Type    string
	Content Object
}

// JSON returns the content.
func (e Event) JSON() string {
	b, _ := json.Marshal(e.Content) // it holds only JSON values
	return string(b)
}

// With returns a copy with a member of the content set.
func (e Event) With(name string, value any) Event {
	e.Content = maps.Clone(e.Content)
	e.Content[name] = value
	return e
}

// Text is a plain message.
func Text(body string) Event {
	return Event{"m.room.message", Object{"msgtype": "m.text", "body": body}}
}

// HTML is a formatted message.
func HTML(body, html string) Event {
	return Text(body).With("format", "org.matrix.custom.html").With("formatted_body", html)
}

// Mentioning returns a copy that notifies users.
func (e Event) Mentioning(users ...string) Event {
	return e.With("m.mentions", Object{"user_ids": users})
}

// Pills is a message with mentions, as Element X sends it: the body has them as Markdown links.
func Pills(format string, ids ...string) Event {
	var markdown, html []any
	users := []string{}
	for _, id := range ids {
		markdown = append(markdown, fmt.Sprintf("[%s](https://matrix.to/#/%[1]s)", id))
		html = append(html, pill(id, id))
		if id[0] == '@' {
			users = append(users, id)
		}
	}
	return HTML(fmt.Sprintf(format, markdown...), fmt.Sprintf(format, html...)).Mentioning(users...)
}

func pill(id, text string) string { return `<a href="https://matrix.to/#/` + id + `">` + text + `</a>` }

// Users returns n user IDs.
func Users(n int) (ids []string) {
	for i := range n {
		ids = append(ids, fmt.Sprintf("@member%d:example.org", i))
	}
	return ids
}

// File is a message of a type such as m.image. Without a caption, its body is the file's name.
func File(msgtype, body string) Event {
	return Event{"m.room.message", Object{
		"msgtype": msgtype,
		"body":    body,
		"url":     "mxc://example.org/GCmhgzMPRjqgpOD",
		"info":    Object{"size": 31037},
	}}
}

// Sticker is a sticker with a description.
func Sticker(body string) Event {
	return Event{"m.sticker", Object{"body": body, "url": "mxc://example.org/sHhqkFCvSkFwtmvt", "info": Object{}}}
}

// Reaction reacts to an event.
func Reaction(to, key string) Event {
	return Event{"m.reaction", Object{"m.relates_to": Object{"rel_type": "m.annotation", "event_id": to, "key": key}}}
}

// Encrypted is any event in an encrypted room.
func Encrypted() Event {
	return Event{"m.room.encrypted", Object{
		"algorithm":  "m.megolm.v1.aes-sha2",
		"ciphertext": "AwgAEnACgAkLmt6qF84IK",
		"session_id": "X3lUlvLELLYxeTx4yOVu6UDpasGEVO0Jbu+QFnm0cKQ",
	}}
}

const (
	pollStart = "org.matrix.msc3381.poll.start"
	plainText = "org.matrix.msc1767.text"
)

// Poll is a poll in the unstable format, which both clients use. It has no fallback text.
func Poll(question string, answers ...string) Event {
	var list []any
	for i, answer := range answers {
		list = append(list, Object{"id": fmt.Sprint(i), plainText: answer})
	}
	return Event{pollStart, Object{pollStart: Object{
		"kind":           "org.matrix.msc3381.poll.disclosed",
		"max_selections": 1,
		"question":       Object{plainText: question},
		"answers":        list,
	}}}
}

// Vote answers a poll.
func Vote(poll string) Event {
	const response = "org.matrix.msc3381.poll.response"
	return Event{response, Object{
		response:       Object{"answers": []string{"0"}},
		"m.relates_to": Object{"rel_type": "m.reference", "event_id": poll},
	}}
}

// Replacing returns the outer event as an edit of another one.
func (e Event) Replacing(id string, content Event) Event {
	return e.With("m.new_content", content.Content).
		With("m.relates_to", Object{"rel_type": "m.replace", "event_id": id})
}

// ReplyingTo returns a copy that replies to an event.
func (e Event) ReplyingTo(id string) Event {
	return e.With("m.relates_to", Object{"m.in_reply_to": Object{"event_id": id}})
}

// Quoting is a message with the reply fallback of older clients.
func Quoting(quote, text string) Event {
	return HTML("> <@bo:example.org> "+quote+"\n\n"+text, "<mx-reply><blockquote>"+
		pill("!r:example.org/$e", "In reply to")+" "+pill("@bo:example.org", "@bo:example.org")+
		"<br>"+quote+"</blockquote></mx-reply>"+text)
}

func emoji(names ...string) Event {
	body := "Well done"
	html := "Well done"
	for _, name := range names {
		body += " :" + name + ":"
		html += fmt.Sprintf(` <img data-mx-emoticon src="mxc://example.org/%sQxZ" alt=":%[1]s:" title=":%[1]s:">`,
			name)
	}
	return HTML(body, html)
}
