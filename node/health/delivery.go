package health

import (
	"context"
	"fmt"
	"strings"
	"time"

	"ticketing/domain"
)

const (
	// chatPatience is how long the chats have to deliver a message before it also goes by email.
	chatPatience     = 30 * time.Second
	chatPollInterval = 2 * time.Second
)

// A delivery is the progress of a message that has reached nobody yet. Only the leader's memory has it, so a failover
// can repeat a message, but cannot lose one.
type delivery struct {
	check    string
	problems []string // empty for an all-clear
	began    time.Time

	command domain.CommandID // of the next attempt to queue the message for the chats
	retry   bool             // an earlier command has been executed
	queued  domain.CommandID // of the last command that queued the message, or zero

	emailedAt   time.Time // of the last failed attempt
	emailDelay  time.Duration
	emailOutage bool // the email check was failing after that attempt
}

func (d *delivery) awaitsChat(now time.Time) bool {
	return !d.queued.IsZero() && now.Sub(d.began).Abs() < chatPatience
}

// deliveryFor returns a check's delivery, and begins one if there is none. Its first command ID depends only on stored
// state, so that a successor finds the message in the chats' queues.
func (m *Monitor) deliveryFor(r *result, problems []string) *delivery {
	if d := m.deliveries[r.Name]; d != nil {
		return d
	}

	if len(problems) > 0 {
		m.Log.Warn("health check failed", "check", r.Name, "problem", r.Summary, "detail", r.Detail, "remedy", r.Remedy)
	} else {
		m.Log.Info("health check no longer fails", "check", r.Name)
	}

	cause := fmt.Appendln(nil, r.Name, problems, m.announced.Version)
	d := &delivery{
		check:    r.Name,
		problems: problems,
		began:    m.Now(),
		command:  domain.DerivedCommandID("problem in chat", cause),
	}
	m.deliveries[r.Name] = d
	return d
}

// deliver makes the attempts that are due, and reports whether a chat or the mail server has accepted the message.
// The all-clear for an alert that nobody has received only needs to follow it into the chats' queues.
func (m *Monitor) deliver(ctx context.Context, d *delivery, message domain.HealthMessage) bool {
	if m.deliverToChats(ctx, d, message) {
		return true
	}
	if message.Solved && m.wasOnlyQueued(d.check) {
		return d.retry
	}
	return !d.awaitsChat(m.Now()) && m.deliverByEmail(ctx, d, message)
}

// deliverToChats queues the message unless a working chat has it, and reports whether any chat has accepted it.
func (m *Monitor) deliverToChats(ctx context.Context, d *delivery, message domain.HealthMessage) bool {
	ctx, cancel := context.WithTimeout(ctx, updateTimeout)
	defer cancel()

	if !d.queued.IsZero() {
		state, err := m.ChatDelivery(ctx, d.queued)
		if err != nil || state != "" || d.awaitsChat(m.Now()) {
			return state == domain.DeliveryDelivered
		}
	}

	reached, err := m.TellChat(ctx, domain.AnnounceProblem{
		Meta:        domain.Meta{ID: d.command},
		Check:       d.check,
		Message:     joinSentences(message.Sentences),
		ChatMessage: m.chatMessage(message.Sentences),
		Solved:      message.Solved,
		Retry:       d.retry,
	})
	if err != nil { // the same command ID finds out whether the message was queued
		return false
	}

	if reached > 0 {
		d.queued = d.command
	}
	d.retry = true
	d.command = domain.DerivedCommandID("problem in chat", d.command[:], fmt.Append(nil, m.Now().UnixNano()))
	return false
}

func (m *Monitor) chatMessage(sentences []string) string {
	if m.TranslateChat == nil {
		return ""
	}

	translated := make([]string, len(sentences))
	for i, sentence := range sentences {
		translated[i] = m.TranslateChat(sentence)
	}
	return joinSentences(translated)
}

func joinSentences(sentences []string) string {
	return fmt.Sprintf("%.*s", domain.MaxProblemMessage, strings.Join(sentences, " "))
}

// deliverByEmail tries email even while its check fails, because that may concern only an earlier message. The
// exception is the alert about email itself, whose arrival would disprove it, unless only relaying fails.
func (m *Monitor) deliverByEmail(ctx context.Context, d *delivery, message domain.HealthMessage) bool {
	if m.ProbeMail == nil || (d.check == domain.CheckEmail && !message.Solved && !m.refusesToRelay()) {
		return false
	}
	recovered := d.emailOutage && m.emailResult().Error == ""
	if !recovered && m.Now().Sub(d.emailedAt).Abs() < d.emailDelay {
		return false
	}

	err := m.TellByEmail(ctx, message)
	if err == nil {
		return true
	}

	d.emailedAt = m.Now()
	d.emailOutage = m.emailResult().Error != ""
	if domain.KindOf(err) == domain.Unavailable {
		d.emailDelay = min(max(2*d.emailDelay, checkInterval), time.Hour)
	} else { // the mailbox or the message was refused
		d.emailDelay = min(max(2*d.emailDelay, time.Hour), day)
	}
	m.Log.Info("failed to email the operators about a health check; will retry", "check", d.check,
		"in", d.emailDelay.String(), "error", err.Error())
	return false
}
