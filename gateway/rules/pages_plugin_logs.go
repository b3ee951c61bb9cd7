package rules

import (
	"net/http"
	"slices"

	"ticketing/domain"
	"ticketing/gateway/edge"
	"ticketing/gateway/web"
)

// ruleLogView is the data of a rule's log page.
type ruleLogView struct {
	pluginTop
	Level  string           // the minimum level; empty for all
	Lines  []domain.RuleLog // newest first
	Kept   int              // the number of lines before filtering
	Hidden int              // lines that are omitted until the user asks for all
}

// logLevels are the log levels in ascending severity.
var logLevels = []string{"debug", "info", "warn", "error"}

// logLength is the number of lines that the log page reads, and shownLines is the number that it shows initially.
const (
	logLength  = 200
	shownLines = 50
)

func (g *Handlers) LogsPage(c *edge.Call) error {
	top, err := g.pluginTop(c, "logs")
	if err != nil {
		return err
	}
	out := ruleLogView{pluginTop: top}
	if out.Level, err = c.Query("level"); err != nil {
		return err
	}
	from := max(slices.Index(logLevels, out.Level), 0)
	lines, err := c.Rules().Logs(c.Context(), top.Name, logLength)
	if err != nil {
		return domain.Wrap("gateway.logsPage", err)
	}
	out.Kept = len(lines)
	mayReplay := c.MayOpen("/decisions/{id}/replay", domain.FirstSpace)
	for _, l := range slices.Backward(lines) {
		if !mayReplay {
			l.Decision = domain.ID{} // the page would link to the replay
		}
		if slices.Index(logLevels, l.Level) >= from {
			out.Lines = append(out.Lines, l)
		}
	}
	if all, err := c.Query("all"); err != nil {
		return err
	} else if all == "" && len(out.Lines) > shownLines {
		out.Lines, out.Hidden = out.Lines[:shownLines], len(out.Lines)-shownLines
	}
	return g.Render(c, http.StatusOK, "plugin_logs.html", web.View{
		Title: "Logs: " + top.Name,
		Tab:   "plugins",
		Wide:  true,
		Data:  &out,
	})
}
