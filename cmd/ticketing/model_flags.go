package main

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/domain"
	"ticketing/internal/textfile"
)

// modelFlags turns the flags that were given into a change of an external model.
type modelFlags struct {
	change              client.ModelChange
	setters             []func() // set the pointers of the flags that were given
	policyFile          string
	bands               *[]string
	keyStdin, removeKey bool
}

// optionalFlag returns a function that defines flags whose destination stays nil unless the flag is given.
func optionalFlag[T any](m *modelFlags, c *cobra.Command,
	define func(string, T, string) *T,
) func(**T, string, T, string) {
	return func(to **T, name string, initial T, usage string) {
		value := define(name, initial, usage)
		m.setters = append(m.setters, func() {
			if c.Flags().Changed(name) {
				*to = value
			}
		})
	}
}

func (m *modelFlags) defineURL(c *cobra.Command) {
	optionalFlag(m, c, c.Flags().String)(&m.change.URL, "endpoint", "", "the model's base URL or full URL")
}

// defineRequest defines the flags that tests and trials use too.
func (m *modelFlags) defineRequest(c *cobra.Command) {
	f := c.Flags()
	to := &m.change
	initial := domain.DefaultModelSettings()
	text := optionalFlag(m, c, f.String)
	number := optionalFlag(m, c, f.Int)
	text(&to.Format, "format", initial.Format, "API format: chat, moderations or perspective")
	text(&to.Model, "model", "", "the provider's name for the model")
	f.StringVar(&m.policyFile, "policy", "", "text file with the policy of a chat model")
	optionalFlag(m, c, f.StringSlice)(&to.Categories, "categories", nil, "comma-separated scores that count")
	number(&to.Threshold, "threshold", 0, "lowest score of a violation, in percent; 0 lets the endpoint decide")
	number(&to.TimeoutSeconds, "timeout", initial.TimeoutSeconds, "timeout of one call, in seconds")
	number(&to.MaxTextBytes, "max-text-bytes", 0, "most text in one call; 0 for the format's default")
	number(&to.MaxTokens, "max-tokens", 0, "token limit of a chat model's answer and reasoning; 0 for the default")
	text(&to.ReasoningEffort, "reasoning-effort", "", "reasoning effort of a chat model, such as none or low")
	f.BoolVar(&m.keyStdin, "key-stdin", false, "read the provider's API key from standard input")
	f.BoolVar(&m.removeKey, "no-key", false, "use no API key; change removes the stored one")
	c.MarkFlagsMutuallyExclusive("key-stdin", "no-key")
}

// defineSampling defines the flags that trials use too.
func (m *modelFlags) defineSampling(c *cobra.Command) {
	f := c.Flags()
	to := &m.change
	initial := domain.DefaultModelSettings()
	toggle := optionalFlag(m, c, f.Bool)
	toggle(&to.DefaultSpace, "default-space", initial.DefaultSpace, "send content from the default space")
	optionalFlag(m, c, f.StringSlice)(&to.Spaces, "spaces", nil, "comma-separated slugs of other spaces to send from")
	toggle(&to.AllSpaces, "all-spaces", false, "send content from all spaces, including private and future ones")
	optionalFlag(m, c, f.Int)(&to.Concurrency, "concurrency", initial.Concurrency, "maximum number of concurrent calls")
}

func (m *modelFlags) defineRouting(c *cobra.Command) {
	m.defineSampling(c)
	f := c.Flags()
	to := &m.change
	initial := domain.DefaultModelSettings()
	toggle := optionalFlag(m, c, f.Bool)
	number := optionalFlag(m, c, f.Int)
	var bands []string
	for _, b := range initial.ScoreBands {
		bands = append(bands, fmt.Sprintf("%s:%d-%d", b.Plugin, b.Min, b.Max))
	}
	toggle(&to.Enabled, "enabled", false, "send matching content to the model; --enabled=false stops it")
	optionalFlag(m, c, f.StringSlice)(&m.bands, "bands", bands,
		`send content whose score is in one of these PLUGIN:MIN-MAX ranges; "" for none`)
	toggle(&to.UnsupportedLanguage, "unsupported-language", initial.UnsupportedLanguage,
		"send content in languages that the built-in model does not support")
	toggle(&to.Newcomers, "newcomers", false, "send the content of authors with fewer than three approved items")
	toggle(&to.SendImages, "send-images", false, "send stored images along with the text")
	toggle(&to.WithImages, "with-images", false, "send all content that has a stored image; needs --send-images")
	number(&to.MinReports, "min-reports", initial.MinReports, "send content after this many reports; 0 for never")
	number(&to.SamplePercent, "sample", 0, "percentage of all content to send")
	toggle(&to.HideWhileWaiting, "hide-while-waiting", false, "publish content only after the model has answered")
	toggle(&to.Hold, "hold", initial.Hold, "hold violations for review")
	toggle(&to.KeepRefused, "keep-refused", false, "apply --on-failure instead of --hold to content that is refused")
	toggle(&to.Release, "release", initial.Release, "publish clean content that only a score in --bands held")
	optionalFlag(m, c, f.String)(&to.OnFailure, "on-failure", initial.OnFailure,
		"without a usable answer: keep the rules' decision, or hold")
	number(&to.MaxWaitSeconds, "max-wait", initial.MaxWaitSeconds, "maximum time in the queue, in seconds")
	number(&to.QueueLimit, "queue-limit", initial.QueueLimit, "maximum number of queued items")
	number(&to.DailyBudget, "daily-budget", initial.DailyBudget, "maximum number of calls per UTC day")
}

// read returns the change, after reading the policy file and the API key.
func (m *modelFlags) read(a *app, name string) (change client.ModelChange, err error) {
	for _, set := range m.setters {
		set()
	}
	change = m.change
	change.Name = name
	if m.policyFile != "" {
		policy, err := textfile.Read(m.policyFile)
		if err != nil {
			return change, fmt.Errorf("--policy %s: %w", m.policyFile, err)
		}
		change.Policy = new(strings.TrimSpace(strings.ReplaceAll(string(policy), "\r\n", "\n")))
	}
	if m.bands != nil {
		bands, err := parseScoreBands(*m.bands)
		if err != nil {
			return change, err
		}
		change.ScoreBands = &bands
	}
	if m.keyStdin || m.removeKey {
		change.Secret = new("")
	}
	if m.keyStdin {
		*change.Secret, err = a.readSecret(secret{"key", domain.MaxModelSecret + 2, checkModelKey}, true)
	}
	return change, err
}

func checkModelKey(key string) error {
	if key == "" {
		return errors.New("key: standard input is empty")
	}
	return nil
}

func parseScoreBands(texts []string) ([]domain.ScoreBand, error) {
	bands := []domain.ScoreBand{}
	for _, text := range texts {
		plugin, limits, _ := strings.Cut(strings.TrimSpace(text), ":")
		from, to, _ := strings.Cut(limits, "-")
		low, errLow := strconv.Atoi(from)
		high, errHigh := strconv.Atoi(to)
		if errLow != nil || errHigh != nil {
			return nil, fmt.Errorf("--bands: %q is not a score band, such as toxicity:30-95", text)
		}
		bands = append(bands, domain.ScoreBand{Plugin: plugin, Min: low, Max: high})
	}
	return bands, nil
}
