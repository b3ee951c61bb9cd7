package host

import (
	"bytes"
	"context"
	"log/slog"
	"strings"
	"sync"
	"time"

	"ticketing/domain"
)

// Bounds of what is kept of the lines that rules log.
const (
	keepLines   = domain.MaxRuleLogLines
	keepText    = 1 << 10 // bytes of a line
	keepRules   = 2 * domain.MaxRules
	linesSecond = 100 // of one judge's rule
)

var levelNames = [...]string{"debug", "info", "warn", "error"}

// A logs holds the newest lines of each rule. It is safe for concurrent use.
type logs struct {
	log   *slog.Logger
	mu    sync.Mutex
	rules map[string]*ring // held: mu
}

// A ring holds the newest lines of one rule.
type ring struct {
	lines []domain.RuleLog
	next  int // where the next line goes, once there are keepLines
}

func newLogs(log *slog.Logger) *logs { return &logs{log: log, rules: map[string]*ring{}} }

func (l *logs) add(line domain.RuleLog) {
	if l.log.Enabled(context.Background(), slog.LevelDebug) {
		l.log.Debug("rule", "rule", line.Rule, "version", line.Version, "level", line.Level, "item", line.Item,
			"line", line.Text)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	r := l.rules[line.Rule]
	if r == nil {
		if len(l.rules) >= keepRules {
			l.dropOldest()
		}
		r = &ring{}
		l.rules[line.Rule] = r
	}
	if len(r.lines) < keepLines {
		r.lines = append(r.lines, line)
		return
	}

	r.lines[r.next] = line
	r.next = (r.next + 1) % keepLines
}

// dropOldest forgets the rule that has been silent for the longest. held: mu
func (l *logs) dropOldest() {
	oldest := ""
	when := time.Time{}
	for rule, r := range l.rules {
		last := r.lines[(r.next+len(r.lines)-1)%len(r.lines)].At
		if oldest == "" || last.Before(when) {
			oldest = rule
			when = last
		}
	}
	delete(l.rules, oldest)
}

// last returns the newest lines of a rule, oldest first.
func (l *logs) last(rule string, limit int) []domain.RuleLog {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := l.rules[rule]
	if r == nil {
		return nil
	}
	all := append(append([]domain.RuleLog{}, r.lines[r.next:]...), r.lines[:r.next]...)
	return all[max(0, len(all)-max(limit, 0)):]
}

// Logs implements domain.RuleConsole.
func (h *Host) Logs(rule string, limit int) []domain.RuleLog { return h.logs.last(rule, limit) }

// A rate bounds how many lines an instance logs per second.
type rate struct {
	second int64
	lines  int
}

func (r *rate) allows(now int64) bool {
	if s := now / int64(time.Second); s != r.second {
		r.second = s
		r.lines = 0
	}
	r.lines++
	return r.lines <= linesSecond
}

// print logs what a guest writes to a stream, by lines: runtimes write a line in many pieces.
func (c *call) print(stream uint32, text []byte) {
	if stream != c.stream {
		c.endLine()
		c.stream = stream
	}
	for {
		piece, rest, ends := bytes.Cut(text, []byte{'\n'})
		c.line = append(c.line, piece[:min(len(piece), keepText-len(c.line))]...)
		if !ends {
			return
		}
		c.endLine()
		text = rest
	}
}

// endLine logs what was printed since the last line ended.
func (c *call) endLine() {
	if len(c.line) > 0 {
		c.say(c.stream, c.line)
		c.line = c.line[:0]
	}
}

// say logs a line of a guest, unless it says too much.
func (c *call) say(level uint32, text []byte) {
	c.logged += uint32(len(text))
	if c.logged > c.limits.LogBytes || !c.rate.allows(c.clock()) {
		return
	}

	l := domain.RuleLog{
		At: c.host.opts.Now().UTC().Truncate(time.Millisecond), Node: c.host.opts.Node,
		Rule: c.rule, Version: c.version, Level: levelNames[min(level, 3)],
		Text: strings.ToValidUTF8(string(text[:min(len(text), keepText)]), "\uFFFD"),
	}
	if c.view != nil {
		item := c.view.item
		l.Item = item.ID
		l.Author = item.Author.ID
		l.ItemAt = item.At
	} else {
		c.told = l.Text
	}

	c.log(l)
}
