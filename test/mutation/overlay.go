package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// sources returns the mutant's file without and with the mutation.
func (m mutant) sources() (original, mutated string, err error) {
	content, err := os.ReadFile(m.file)
	if err != nil {
		return "", "", err
	}

	mutated = string(content)
	to := strings.Split(m.to, "¦")
	for i, from := range strings.Split(m.from, "¦") {
		if !strings.Contains(mutated, from) {
			return "", "", fmt.Errorf("the code to mutate is no longer in %s", m.file)
		}
		mutated = strings.ReplaceAll(mutated, from, to[i])
	}
	return string(content), mutated, nil
}

// An overlay maps the paths of source files to the text that is compiled in their place.
type overlay map[string]string

// write stores the overlay in dir, and returns the file for the go command's -overlay flag.
func (o overlay) write(dir string) (string, error) {
	replace := map[string]string{}
	for file, text := range o {
		original, err := filepath.Abs(file)
		if err != nil {
			return "", err
		}

		replace[original] = filepath.Join(dir, strings.ReplaceAll(file, "/", "-"))
		if err := os.WriteFile(replace[original], []byte(text), 0o600); err != nil {
			return "", err
		}
	}

	index, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}

	path := filepath.Join(dir, "overlay.json")
	return path, os.WriteFile(path, index, 0o600)
}
