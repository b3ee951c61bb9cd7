package authoring

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"ticketing/domain"
	"ticketing/internal/importer/labels"
	"ticketing/internal/rules/ruleconfig"
	"ticketing/internal/textfile"
	"ticketing/plugins/abi"
	"ticketing/plugins/host"
	"ticketing/plugins/javascript"
)

// Report is the result of testing a rule.
type Report struct {
	Path     string          `json:"path"`
	Digest   domain.Digest   `json:"digest"`
	Manifest domain.Manifest `json:"manifest"`
	Golden   []Case          `json:"golden"`
	Failed   int             `json:"failed"` // golden tests that did not pass
	Budget   *Budget         `json:"budget"`
	Data     *Score          `json:"data,omitzero"`
	Warnings []string        `json:"warnings,omitempty"` // about the module; set even if a later step returns an error
}

// Data describes the labeled examples on which a rule is tested.
type Data struct {
	Files  []string             // CSV with a header
	Text   string               // the text column
	Label  string               // the label column; 1, true, yes and spam mark rows that should be stopped
	Author string               // the author column; if empty, every row has a different author
	Config string               // JSON or a file name; defaults to the rule's config.json, if it exists
	Seen   func(done, rows int) // an optional progress callback

	labels.Meaning
}

// Test runs a rule's golden tests, tries the longest texts, and scores the rule on data unless data is nil. path is a
// module, or a source directory, which is built first.
func Test(ctx context.Context, path string, data *Data) (Report, error) {
	var r Report
	dir := filepath.Dir(path)
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		dir = path
		built, err := Build(ctx, path)
		if err != nil {
			return r, err
		}
		path = built.Path
		r.Warnings = built.Warnings
	}
	module, err := ReadModule(path)
	if err != nil {
		return r, err
	}
	if len(module) > domain.DefaultModuleSize {
		r.Warnings = append(r.Warnings, TooLarge(len(module)))
	}
	b, err := open(module)
	if err != nil {
		return r, fmt.Errorf("%s: %s", path, message(err))
	}
	defer b.close()

	r.Path = path
	r.Digest = b.digest
	r.Manifest = b.manifest
	r.Budget = b.testBudget(ctx, dir, data)
	if r.Golden, err = b.run(ctx); err != nil {
		limits := b.host.Effective(domain.Rule{Limits: host.TestLimits(b.manifest)}, b.manifest)
		if r.Budget.StartFuel > limits.InitFuel {
			return r, fmt.Errorf("%s: the rule needs %d fuel to start, and gets %d; %s", path, r.Budget.StartFuel,
				limits.InitFuel, grantAdvice(b.manifest, r.Budget.Grant))
		}
		if errors.Is(r.Budget.startErr, host.ErrStartupFuel) { // it also says that no grant would help
			err = errors.New(strings.TrimSpace(message(r.Budget.startErr) + " " + javascript.BlameSize(module)))
		}
		return r, fmt.Errorf("%s: %s", path, message(err))
	}
	for i, c := range r.Golden {
		if !c.Passed {
			r.Failed++
			r.Golden[i].Place = placeOfTest(dir, r.Golden, i)
		}
	}
	if data != nil {
		r.Data, err = b.score(ctx, dir, data)
	}
	return r, err
}

// placeOfTest returns the file and line of the i-th test, or "" if the directory's golden.json does not have it.
func placeOfTest(dir string, all []Case, i int) string {
	path := filepath.Join(dir, abi.GoldenFile)
	text, err := textfile.Read(path)
	var tests []struct{ Name string }
	if err != nil || textfile.JSON(text, &tests) != nil {
		return ""
	}

	n := i - (len(all) - len(tests)) // the tests in plugin.json come first
	if n < 0 || tests[n].Name != all[i].Name {
		return ""
	}
	return path + ": " + textfile.PlaceOf(text, fmt.Sprintf("[%d]", n))
}

// ReadModule reads a module file. It rejects files above the largest size that a server can be configured to accept.
func ReadModule(path string) ([]byte, error) {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%s: no such file", path)
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular() || info.Size() > domain.MaxModule:
		return nil, fmt.Errorf("%s: not a file of at most %d bytes, the maximum module size", path,
			domain.MaxModule)
	}
	return os.ReadFile(path)
}

// config returns the configuration with which to test the rule.
func (d *Data) config(dir string) ([]byte, error) {
	path := d.Config
	if path == "" {
		path = filepath.Join(dir, abi.ConfigFile)
		if _, err := os.Stat(path); errors.Is(err, fs.ErrNotExist) {
			return []byte("{}"), nil
		}
	}
	config, err := textfile.Given(path)
	if err != nil {
		return nil, err
	}
	if config, err = ruleconfig.Understood(config); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return config, nil
}
