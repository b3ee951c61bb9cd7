package setup

import (
	"context"
	"errors"
	"fmt"
	"time"

	"ticketing/cmd/ticketing/display"
)

// checkTimeout limits one attempt to reach a mail server or a bucket.
const checkTimeout = 30 * time.Second

// checkOutcome is what happens to the answers about another server after they were checked.
type checkOutcome int

const (
	keepAnswers checkOutcome = iota
	askAgain
	dropAnswers
)

// checkConnection tries the answers about another server. If they fail, the guided dialog asks how to proceed, and a
// script gets an error. alternative describes what dropAnswers leads to.
func (s *setup) checkConnection(ctx context.Context, server, alternative string,
	connect func(context.Context) error) (checkOutcome, error) {
	if s.flags.SkipChecks {
		return keepAnswers, nil
	}

	ctx, cancel := context.WithTimeout(ctx, checkTimeout)
	defer cancel()
	s.dialog.explain("Connecting to " + server + "...")
	failure := connect(ctx)
	if failure == nil {
		s.dialog.explain("The server accepts these settings.")
		return keepAnswers, nil
	}
	if !s.dialog.guided {
		return dropAnswers, fmt.Errorf("cannot use %s: %w; correct the settings, or pass --skip-checks",
			server, failure)
	}

	outcomes := map[string]checkOutcome{"1": askAgain, "2": keepAnswers, "3": dropAnswers}
	var outcome checkOutcome
	err := s.dialog.ask(question{
		intro: fmt.Sprintf(`The check failed: %s
  1  Enter the settings again
  2  Keep these settings anyway
  3  %s`, display.OneLine(failure), alternative),
		prompt:   "Choice",
		fallback: "1",
		accept: func(answer string) error {
			var known bool
			if outcome, known = outcomes[answer]; !known {
				return errors.New("expected 1, 2 or 3")
			}
			return nil
		},
	})
	return outcome, err
}
