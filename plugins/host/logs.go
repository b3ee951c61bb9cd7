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

// Limits on the log lines that are kept in memory.
const (
	maxLogLines       = domain.MaxRuleLogLines
	maxLineBytes      = 1 << 10
	maxLoggedRules    = 2 * domain.MaxRules
	maxLinesPerSecond = 100 // per runner
)

var levelNames = [...]string{"debug", "info", "warn", "error"}

// ruleLogs holds the newest log lines of each rule. It is safe for concurrent use.
type ruleLogs struct {
	log   *slog.Logger
	mu    sync.Mutex
	rules map[string]*ring // held: mu
}

// A ring holds the newest lines of one rule.
type ring struct {
	lines []domain.RuleLog
	next  int // the index to overwrite next, once the ring is full
}

func newRuleLogs(log *slog.Logger) *ruleLogs { return &ruleLogs{log: log, rules: map[string]*ring{}} }

// add stores a line, overwriting the rule's oldest one if its ring is full. It also logs the line at debug level. A new
// rule beyond maxLoggedRules evicts all lines of another.
func (l *ruleLogs) add(line domain.RuleLog) {
	if l.log.Enabled(context.Background(), slog.LevelDebug) {
		l.log.Debug("rule", "rule", line.Rule, "version", line.Version, "level", line.Level, "item", line.Item,
			"line", line.Text)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	r := l.rules[line.Rule]
	if r == nil {
		if len(l.rules) >= maxLoggedRules {
			l.dropOldest()
		}
		r = &ring{}
		l.rules[line.Rule] = r
	}
	if len(r.lines) < maxLogLines {
		r.lines = append(r.lines, line)
		return
	}

	r.lines[r.next] = line
	r.next = (r.next + 1) % maxLogLines
}

// dropOldest deletes the lines of the rule that logged least recently. held: mu
func (l *ruleLogs) dropOldest() {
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
func (l *ruleLogs) last(rule string, limit int) []domain.RuleLog {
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

// A logRateLimiter counts a runner's log lines in fixed windows of one second.
type logRateLimiter struct {
	second int64
	lines  int
}

// allow counts a line at the time now, in ns, and reports whether it is within the limit.
func (r *logRateLimiter) allow(now int64) bool {
	if s := now / int64(time.Second); s != r.second {
		r.second = s
		r.lines = 0
	}
	r.lines++
	return r.lines <= maxLinesPerSecond
}

// maxStreamBytes is how much of a call's stdout and stderr the host reads. The rest is discarded. fd_write costs no fuel
// per byte, so without this limit a guest could keep the host busy far beyond the call's deadline.
const maxStreamBytes = 256 << 10

// writeStream buffers the guest's output to stdout or stderr and logs each complete line, because runtimes write a line
// in many pieces. Long lines are truncated, and a change of stream ends the line. Output beyond maxStreamBytes per call
// is discarded.
func (c *call) writeStream(stream uint32, text []byte) {
	text = text[:min(len(text), maxStreamBytes-c.streamBytes)]
	c.streamBytes += len(text)

	if stream != c.stream {
		c.flushLine()
		c.stream = stream
	}
	for {
		piece, rest, ends := bytes.Cut(text, []byte{'\n'})
		c.partialLine = append(c.partialLine, piece[:min(len(piece), maxLineBytes-len(c.partialLine))]...)
		if !ends {
			return
		}
		c.flushLine()
		text = rest
	}
}

// flushLine logs the buffered output, if any. The stream number serves as the level: 1 is info, and 2 is warn.
func (c *call) flushLine() {
	if len(c.partialLine) > 0 {
		c.logLine(c.stream, c.partialLine)
		c.partialLine = c.partialLine[:0]
	}
}

// logLine logs a line from the guest, truncated to maxLineBytes. It drops the line if the call's byte limit or the rate
// limit is exceeded. During startup, it also keeps the logged line for error messages.
func (c *call) logLine(level uint32, text []byte) {
	c.logBytes += uint32(len(text))
	if c.logBytes > c.limits.LogBytes || !c.logRate.allow(c.clock()) {
		return
	}

	l := domain.RuleLog{
		At:      c.host.opts.Now().UTC().Truncate(time.Millisecond),
		Node:    c.host.opts.Node,
		Rule:    c.rule,
		Version: c.version,
		Level:   levelNames[min(level, 3)],
		Text:    strings.ToValidUTF8(string(text[:min(len(text), maxLineBytes)]), "\uFFFD"),
	}
	if c.view != nil {
		item := c.view.item
		l.Item = item.ID
		l.Author = item.Author.ID
		l.ItemAt = item.At
	} else {
		c.lastStartupLog = l.Text
	}

	c.loggedError = level >= levelError
	c.log(l)
}

// logFailure logs a failure that the guest has not reported, so that the log leads to every decision that failed.
func (c *call) logFailure(failure string) {
	if c.view != nil && !c.loggedError {
		c.logBytes = 0 // the guest may have used up the limit
		c.logLine(levelError, []byte("The rule failed: "+failure))
	}
}
