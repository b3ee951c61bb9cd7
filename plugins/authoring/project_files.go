package authoring

import (
	"strings"

	"ticketing/domain"
)

// ProjectFiles returns the directory of a script's project, by slash-separated path. The starter's README is left out,
// because it describes the starter's rule.
func ProjectFiles(name string, p domain.ScriptProject) (map[string][]byte, error) {
	files, err := ScriptFiles(name)
	if err != nil {
		return nil, err
	}

	delete(files, "README.md")
	for path, text := range projectFiles(&p) {
		files[path] = []byte(*text)
		if strings.TrimSpace(*text) == "" {
			delete(files, path)
		}
	}
	return files, nil
}
