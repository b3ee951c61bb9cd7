package config

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// analyzeKey matches a valid key. It accepts Google's API keys, so that existing clients can keep theirs.
var analyzeKey = regexp.MustCompile(`^[A-Za-z0-9_-]{16,128}$`)

// maxAnalyzeRate is the highest rate limit of a key, in requests per second.
const maxAnalyzeRate = 100_000

// AnalyzeRates parses AnalyzeKeys, and returns each key's rate limit in requests per second. Errors never contain a
// key.
func (c Config) AnalyzeRates() (map[string]int, error) {
	rates := make(map[string]int, len(c.AnalyzeKeys))
	for i, entry := range c.AnalyzeKeys {
		key, text, _ := strings.Cut(strings.TrimSpace(entry), "=")
		rate, err := strconv.Atoi(text)
		switch {
		case !analyzeKey.MatchString(key):
			return nil, fmt.Errorf(
				"entry %d: expected KEY=RATE, where KEY is 16 to 128 characters from a-z, A-Z, 0-9, - and _", i+1)
		case err != nil || rate < 1 || rate > maxAnalyzeRate:
			return nil, fmt.Errorf(
				"entry %d: expected KEY=RATE, where RATE is 1 to %d requests per second", i+1, maxAnalyzeRate)
		case rates[key] != 0:
			return nil, errors.New("the same key is listed twice")
		}
		rates[key] = rate
	}
	return rates, nil
}
